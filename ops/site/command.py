"""`saferoute site`: set the service's name and logo, and who may sign up."""

from enum import StrEnum
from pathlib import Path
from typing import Annotated
from unicodedata import normalize

import psycopg
import typer
from email_validator import EmailNotValidError, validate_email

from common.providers import gsm
from common.settings import settings
from ops.shared import maintenance, optional
from ops.shared.errors import OperatorError

app = typer.Typer(help="The service's name and logo, and who may sign up.", no_args_is_help=True)
_SHOW = """
select b.name, b.logo_512 is not null, s.state, s.domains
from core.branding as b cross join core.sign_ups as s
"""
_SET_LOGO = "update core.branding set logo_64 = %s, logo_192 = %s, logo_512 = %s"
_TEMPLATES_WITHOUT_NAME = """
select count(*) from core.message_templates
where template = 'alert_sos' and channel = 'sms'
    and strpos(core.with_service_name(body, %(name)s), %(name)s) = 0
"""


class SignUps(StrEnum):
    """The values of `core.sign_ups.state`."""

    OPEN = "open"
    CLOSED = "closed"
    LIMITED = "limited"


@app.command()
def show() -> None:
    """Print the name, whether there is a logo, and who may sign up."""
    with maintenance.connect() as connection:
        [(name, has_logo, state, domains)] = connection.execute(_SHOW).fetchall()
    typer.echo(f"Name: {name}")
    typer.echo(f"Logo: {'your own' if has_logo else 'the installed one'}")
    typer.echo(f"Sign-ups: {state}{' to ' if domains else ''}{', '.join(domains)}")


@app.command("name")
def set_name(
    name: Annotated[str, typer.Argument(metavar="NAME", help="One line of 1 to 30 characters.")],
) -> None:
    """Set the name in all messages, pages and reports."""
    name = normalize("NFC", name).strip()
    with maintenance.connect() as connection:
        try:
            connection.execute("update core.branding set name = %s", [name])
        except (psycopg.errors.CheckViolation, UnicodeEncodeError) as error:
            raise OperatorError(
                "a name is one line of 1 to 30 characters, without braces, =? or invisible "
                "characters; nothing was changed"
            ) from error
        [(edited,)] = connection.execute(_TEMPLATES_WITHOUT_NAME, {"name": name}).fetchall()
    show()
    if not gsm.is_gsm(gsm.simplified(name, "en")):
        _warn("This name needs Unicode, so each SMS with it has about twice as many parts.")
    if edited:
        _warn(
            "Some edited SMS in core.message_templates have another name, and keep it. Write "
            '"Safe Route" there for the name that you set here.'
        )


@app.command("logo")
def set_logo(
    file: Annotated[
        Path | None,
        typer.Argument(
            metavar="[FILE]",
            exists=True,
            dir_okay=False,
            help="A PNG, JPEG or WebP picture, at best a square of 512 pixels or more.",
        ),
    ] = None,
    remove: Annotated[bool, typer.Option("--remove", help="Use the installed logo.")] = False,
) -> None:
    """Set the logo of pages, reports, notifications and the installed console."""
    if remove == (file is not None):
        raise OperatorError("give either a picture's file or --remove; nothing was changed")
    icons = _icons(file) if file else [None, None, None]
    with maintenance.connect() as connection:
        connection.execute(_SET_LOGO, icons)
    show()


@app.command("sign-ups")
def set_sign_ups(
    state: Annotated[SignUps, typer.Argument(metavar="STATE", help="open, closed or limited.")],
    domains: Annotated[
        list[str] | None,
        typer.Argument(
            metavar="[DOMAIN]...",
            help="For limited: all the e-mail domains. Each covers its subdomains.",
        ),
    ] = None,
) -> None:
    """Choose who may get an account. Existing accounts and invited contacts are not affected."""
    if (state is SignUps.LIMITED) != bool(domains):
        raise OperatorError(
            "write open, closed, or limited with its domains, as in `saferoute site sign-ups "
            "limited example.edu`; nothing was changed"
        )
    names = sorted({_domain(text) for text in domains or []})
    with maintenance.connect() as connection:
        connection.execute(
            "update core.sign_ups set state = %s, domains = %s", [state.value, names]
        )
    show()
    if state is not SignUps.OPEN and settings().jwks_url:
        _warn("The issuer at SAFEROUTE_JWKS_URL admits people itself. Limit its sign-ups too.")


def _icons(file: Path) -> list[bytes]:
    with optional.imports():
        from ops.site import logo
    return logo.icons(file)


def _domain(text: str) -> str:
    """Return a domain as it stands in the addresses of accounts: in lower case and Unicode."""
    try:
        found = validate_email(f"a@{text.removeprefix('@')}", check_deliverability=False)
    except EmailNotValidError as error:
        raise OperatorError(
            f"{text} is not an e-mail domain, such as example.edu; nothing was changed"
        ) from error
    return found.domain.lower()


def _warn(text: str) -> None:
    typer.secho(text, err=True, fg="yellow")
