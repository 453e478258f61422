"""The certificate authorities that this machine trusts.

A Python that is not the system's may bring a list of its own, which lacks those of the operator.
"""

import os
import ssl
from pathlib import Path

_DEBIAN_FILE = Path("/etc/ssl/certs/ca-certificates.crt")


def system_file() -> Path | None:
    """Return the system's list, unless there is none, or the operator has named another."""
    return _DEBIAN_FILE if "SSL_CERT_FILE" not in os.environ and _DEBIAN_FILE.exists() else None


def public_context() -> ssl.SSLContext:
    """Return a context for calls to outside servers."""
    return ssl.create_default_context(cafile=system_file())
