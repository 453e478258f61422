"""The name and the logo under which people know the service, as `core.branding` holds them."""

from base64 import b64encode
from dataclasses import dataclass
from hashlib import sha256

from common.languages import DEFAULT_NAME


@dataclass(frozen=True, slots=True)
class Branding:
    """A name, and a logo as square PNG files. They are None for the installed logo."""

    name: str = DEFAULT_NAME
    logo_64: bytes | None = None
    logo_192: bytes | None = None
    logo_512: bytes | None = None

    @property
    def inline_logo(self) -> str | None:
        """The small logo as a data URL, for pages that are a single response."""
        return f"data:image/png;base64,{b64encode(self.logo_64).decode()}" if self.logo_64 else None

    @property
    def logo_version(self) -> str:
        """A digest that changes with the logo."""
        return sha256(self.logo_512 or b"").hexdigest()[:12]
