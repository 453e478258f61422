"""The certificate authorities that this machine trusts.

A Python that is not the system's may bring a list of its own, which lacks those of the operator.
"""

import os
import ssl
from pathlib import Path

SYSTEM_FILE = Path("/etc/ssl/certs/ca-certificates.crt")


def public_context() -> ssl.SSLContext:
    """Return a context for calls to outside servers, which trusts the system's authorities too."""
    context = ssl.create_default_context()
    context.load_verify_locations(capath=os.environ.get("SSL_CERT_DIR") or SYSTEM_FILE.parent)
    return context
