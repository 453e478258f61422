"""A server's TLS identity: its certificate, its key and the authority that it trusts."""

import ssl
from dataclasses import dataclass
from pathlib import Path

NOBODY = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
"""A TLS context without certificates, to pass to httpx for plain HTTP requests.

Otherwise httpx would load all public CA certificates for each request, which takes longer than the
request itself.
"""


@dataclass(frozen=True)
class Identity:
    """The paths of a server's TLS files, in PEM format and readable by the server's user."""

    authority: Path
    """The certificate of the cluster's certificate authority."""
    certificate: Path
    key: Path

    def context(self) -> ssl.SSLContext:
        """Return a client context that presents this certificate."""
        found = ssl.create_default_context(cafile=self.authority)
        found.load_cert_chain(self.certificate, self.key)
        return found
