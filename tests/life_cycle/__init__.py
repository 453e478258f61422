"""Four properties of the life cycle of alerts and watches, checked against every endpoint.

`calls.py` says how to call each endpoint, and `exemptions.py` why the others are left out. A new
endpoint must be in one of them.

The tests are seeded. SAFEROUTE_TEST_SEED chooses other sequences of calls, and
SAFEROUTE_TEST_THOROUGH=1 plays many more of them, which takes some minutes.
"""

import os

SEED = int(os.environ.get("SAFEROUTE_TEST_SEED", "1"))
