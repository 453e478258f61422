"""`python -m common.browser_libraries`: download the libraries, and exit with 1 if one fails."""

import sys

from common.browser_libraries import fetch

if __name__ == "__main__":
    sys.exit(0 if fetch() else 1)
