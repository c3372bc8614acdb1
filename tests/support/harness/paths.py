"""Where the end-to-end tests find the sources, the built programs and the test content."""

import os

ROOT = os.path.abspath(os.path.join(os.path.dirname(__file__), "..", "..", ".."))
BIN = os.environ.get("YIZHAN_BIN", os.path.join(ROOT, "build", "test", "bin"))
CONTENT = os.path.join(ROOT, "tests", "support", "station")
