"""The nightly backup to a real S3 server, SeaweedFS, which checks every signature."""
import json
import signal
import socket
import subprocess

import ending
import services
from ctl.test_offsite import TODAY, OffsiteScene
from stage import PATIENCE_S, free_port, wait_until


def is_listening(port):
    with socket.socket() as probe:
        return probe.connect_ex(("127.0.0.1", port)) == 0


class S3(OffsiteScene):
    def start_storage(self):
        folder, self.port = services.make_folder(self), free_port()
        (folder / "s3.json").write_text(json.dumps({"identities": [{
            "name": "hub", "credentials": [{"accessKey": "id", "secretKey": "right"}],
            "actions": ["Admin", "Read", "Write", "List"]}]}))
        ports = [f"-{part}.{kind}={free_port()}" for part in ("master", "volume", "filer")
                 for kind in ("port", "port.grpc")]
        services.start(self, services.from_conda("seaweedfs") / "weed", f"-logdir={folder}",
                       "server", "-ip=127.0.0.1", f"-dir={folder}", *ports,
                       "-master.telemetry=false", "-master.volumeSizeLimitMB=16", "-volume.max=30",
                       "-s3", f"-s3.port={self.port}", f"-s3.port.grpc={free_port()}",
                       "-s3.port.iceberg=0", f"-s3.config={folder}/s3.json",
                       f"-s3.localSocket={folder}/s3", f"-filer.localSocket={folder}/filer",
                       stop=signal.SIGKILL)
        wait_until(lambda: is_listening(self.port), "SeaweedFS")

    def use_secret(self, secret):
        (self.folder / "rclone.conf").write_text(
            "[far]\ntype = s3\nprovider = SeaweedFS\naccess_key_id = id\n"
            f"secret_access_key = {secret}\nendpoint = http://127.0.0.1:{self.port}\n")

    def rclone(self, *words):
        return subprocess.check_output(
            [services.from_debian("rclone", "rclone"), "--config", self.folder / "rclone.conf",
             *words], env={"HOME": self.folder}, text=True, timeout=PATIENCE_S)

    def test_backup_expiry_and_restore(self):
        self.start_storage()
        self.use_secret("right")
        remote = "far:bucket/" + self.far.name
        (self.local / "hub-2027-01-11.db").touch()
        for day in "2020-01-01", "2027-01-10", "2027-01-11":
            (self.far / f"hub-{day}.db").write_text("old")
        self.rclone("copy", self.far, remote)
        self.back_up(place="far:bucket")
        self.assertIn(TODAY + " passed a trial restore", self.hub.ctl("offsite"))
        self.assertCountEqual(self.rclone("lsf", "--include=*.db", remote).split(),
                              ["hub-2027-01-10.db", "hub-2027-01-11.db", TODAY])
        self.rclone("copy", remote, self.folder / "fetched")
        self.stage.ctl("restore", "fetched/" + TODAY, "--db", "new.db", "--recovery", self.code)
        self.use_secret("wrong")
        self.fail_with("SignatureDoesNotMatch", place="far:bucket")


if __name__ == "__main__":
    ending.main()
