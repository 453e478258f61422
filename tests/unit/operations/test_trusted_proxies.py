"""Which proxies nginx trusts, in each way of running."""

from pathlib import Path
from typing import Any
from unittest.mock import patch

import pytest

from common.settings import Settings, settings
from ops.deployment import run
from ops.deployment.checklist import configuration
from ops.deployment.ha import files, inventory, place
from ops.deployment.local import choices, environment, public
from ops.deployment.local.profile import open_profile
from ops.servers.nginx import Gateway
from ops.shared.errors import OperatorError
from tests.support.certificates import write_certificate

URL, CDN, BALANCER = "https://walks.example", "203.0.113.0/24", "10.0.0.0/24"
SETTING = "SAFEROUTE_TRUSTED_PROXIES"


@pytest.fixture
def folder(file: Path, tmp_path: Path) -> Path:
    return write_certificate(tmp_path / "tls", "walks.example")


def up(**options: Any) -> Gateway:
    return choices.apply(choices.Choices(public.Options(URL, **options))).gateway


def test_a_certificate_and_its_proxies_change_independently(folder: Path) -> None:
    both = up(certificate_folder=folder, proxies=CDN)
    assert (both.proxies, both.port, both.admits_only_proxies) == ((CDN,), 443, False)
    assert up() == up(certificate_folder=folder) == both
    changed = up(proxies=BALANCER)
    assert (changed.proxies, changed.port) == ((BALANCER,), 443)


def test_an_automatic_certificate_can_have_proxies() -> None:
    site = public.read(public.Options(URL, proxies=CDN, acme_email="a@walks.example").applied({}))
    assert (site.https, site.proxies) == (public.Https.ACME, (CDN,))


def test_a_proxy_and_a_certificate_that_are_given_apart_replace_each_other(folder: Path) -> None:
    up(proxies=BALANCER)
    assert up(certificate_folder=folder).proxies == ()
    plain = up(proxies=CDN)
    assert (plain.proxies, plain.certificate, plain.admits_only_proxies) == ((CDN,), None, True)


@pytest.mark.parametrize("is_public", [True, False])
def test_the_setting_reaches_nginx_and_the_api_still_trusts_nginx(
    file: Path, folder: Path, is_public: bool
) -> None:
    assert (up(certificate_folder=folder) if is_public else open_profile().gateway).proxies == ()
    environment.write(file, environment.read(file) | {SETTING: CDN})
    gateway = open_profile().gateway
    assert (gateway.proxies, gateway.admits_only_proxies) == ((CDN,), False)
    assert settings().trusted_proxies == f"127.0.0.1,{CDN}"


@pytest.mark.parametrize(
    ("setting", "option", "trusted"),
    [
        ("127.0.0.1", None, ("127.0.0.1",)),
        (CDN, BALANCER, (BALANCER, CDN)),
        (f"0.0.0.0/0,1.2.3,{CDN}", None, (CDN,)),
        ("", None, ()),
    ],
)
def test_run_all_trusts_the_setting_but_only_the_option_locks_others_out(
    file: Path, setting: str, option: str | None, trusted: tuple[str, ...]
) -> None:
    file.parent.mkdir()
    environment.write(file, {SETTING: setting})
    with patch.object(run.foreground, "serve") as serve:
        run._run_programs(None, option)
    gateway = serve.call_args.args[0].gateway
    assert (gateway.proxies, gateway.admits_only_proxies) == (trusted, option is not None)
    assert gateway.lanes


def test_the_check_names_an_unusable_proxy(file: Path) -> None:
    found = configuration.unknown(Settings(trusted_proxies=f"0.0.0.0/0,{CDN}"))
    [text] = [text for _, text in found if SETTING in text]
    assert "0.0.0.0/0" in text


def test_a_clusters_proxies_come_from_its_inventory(tmp_path: Path) -> None:
    def gateway(proxy: str) -> Gateway:
        path = tmp_path / "inventory.toml"
        path.write_text(f'trusted_proxies = ["{proxy}"]\n{inventory.DEFAULT.read_text()}')
        return files.gateway(inventory.read(path), place.real(15))

    assert f"set_real_ip_from {CDN};" in gateway(CDN).render()
    for wrong in ("::/0", "cdn.example"):
        with pytest.raises(OperatorError, match="trusted_proxies"):
            gateway(wrong)
