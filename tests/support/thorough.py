"""SAFEROUTE_TEST_THOROUGH=1, which `.ci/nightly` sets, enlarges the seeded samples."""

import os

IS_THOROUGH = bool(os.environ.get("SAFEROUTE_TEST_THOROUGH"))
