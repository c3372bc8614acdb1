"""Runs third-party servers on the loopback interface for the extra tests. `./yizhan test` installs
them."""
import os
import shutil
import signal
import subprocess
import sys
import tempfile
from pathlib import Path

from support.postgres_server import as_owner
from stage import end

CONDA_FOLDER = Path("/opt/yizhan-tests")


def from_debian(program, packages):
    return (shutil.which(program, path="/usr/bin:/usr/sbin")
            or sys.exit(f"{program} is missing; run: apt-get install {packages}"))


def from_conda(package):
    """Returns the folder of the package's programs."""
    prefix = CONDA_FOLDER / package.replace("=", "-")
    if not (prefix / "bin").is_dir():
        sys.exit(f"{package} is missing; install micromamba, and run as root: "
                 f"micromamba create -p {prefix} -c conda-forge {package}")
    return prefix / "bin"


def make_folder(test):
    """Returns a folder in which the servers may write."""
    folder = Path(test.enterContext(tempfile.TemporaryDirectory(prefix="yizhan-service-")))
    if os.geteuid() == 0:
        shutil.chown(folder, "postgres")
    return folder


def start(test, *command, stop=signal.SIGTERM):
    """Runs a server on the real clock until the test ends. It logs to the test's output."""
    process = subprocess.Popen(command, stdin=subprocess.DEVNULL, **as_owner(ends_with=stop))
    test.addCleanup(end, process, stop)
    return process
