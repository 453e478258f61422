"""With `tls = true` in the inventory, the rendered files allow no unencrypted connection."""

import re
import subprocess
from collections import Counter
from datetime import UTC, datetime, timedelta
from pathlib import Path

import pytest
import yaml

from common.settings import Settings
from ops.deployment import cluster_state
from ops.deployment.checklist.certificates import _probes, inner
from ops.deployment.ha import certificates, files, identities, members, place, secrets
from ops.deployment.ha.inventory import Inventory
from ops.deployment.ha.place import File
from ops.shared.errors import OperatorError


@pytest.fixture
def inventory() -> Inventory:
    return Inventory.model_validate(
        {
            "name": "test",
            "network": "10.78.0.0/24",
            "public": "10.78.0.20",
            "analysts": "c",
            "tls": True,
            "hosts": {name: f"10.78.0.{number}" for number, name in enumerate("abc", 11)},
            "gateways": {"g1": "10.78.0.21", "g2": "10.78.0.22"},
        }
    )


def render(inventory: Inventory, folder: Path, name: str | None) -> dict[str, File]:
    """Render a real host's files, keyed by their path relative to /etc/saferoute."""
    identities.make(inventory, folder / "certificates")
    there, passwords = place.real(15), secrets.known(folder)
    host = inventory.host(name) if name else None
    found = files.render(inventory, host, there, passwords, folder / "certificates")
    return {str(path.relative_to(there.etc)): file for path, file in found.items()}


def test_every_program_of_a_host_uses_tls(inventory: Inventory, tmp_path: Path) -> None:
    found = render(inventory, tmp_path, "c")
    etcd = yaml.safe_load(found["etcd.yaml"].text)
    assert "http://" not in found["etcd.yaml"].text
    for side in ("client-transport-security", "peer-transport-security"):
        assert etcd[side]["client-cert-auth"] is True
    for member in ("patroni", "patroni-analysts"):
        patroni = yaml.safe_load(found[f"{member}.yaml"].text)
        assert patroni["etcd3"]["protocol"] == "https"
        assert patroni["restapi"]["verify_client"] == "optional"
        assert patroni["postgresql"]["parameters"]["ssl"] == "on"
        assert {line.split()[0] for line in patroni["postgresql"]["pg_hba"]} == {"hostssl"}
        for login in patroni["postgresql"]["authentication"].values():
            assert login["sslmode"] == "verify-full"
    for node in ("redis-1", "redis-2"):
        assert 'port "0"\n' in found[f"{node}.conf"].text
    assert "SAFEROUTE_TLS_CA='/etc/saferoute/tls/ca.crt'\n" in found["saferoute.env"].text


@pytest.mark.parametrize(("tls", "kind"), [(True, "hostssl"), (False, "host")])
def test_the_analysts_standby_admits_patronis_replication_connection(
    inventory: Inventory, tmp_path: Path, tls: bool, kind: str
) -> None:
    """Patroni needs that connection to see that the standby must be rewound."""
    found = render(inventory.model_copy(update={"tls": tls}), tmp_path, "c")
    rules = yaml.safe_load(found["patroni-analysts.yaml"].text)["postgresql"]["pg_hba"]
    assert [rule for rule in rules if "replication" in rule] == [
        f"{kind} replication replicator 10.78.0.0/24 scram-sha-256"
    ]


def test_each_private_key_is_readable_only_by_its_user(
    inventory: Inventory, tmp_path: Path
) -> None:
    readers = {
        "a": {"etcd": "etcd", "postgres": "postgres", "redis": "redis", "product": "saferoute"},
        "g1": {"nginx": "www-data"},
        None: {"product": "root"},
    }
    for name, expected in readers.items():
        found = render(inventory, tmp_path, name)
        keys = {
            path: file for path, file in found.items() if file.text.startswith("-----BEGIN PRI")
        }
        assert {path: (file.owner, file.mode) for path, file in keys.items()} == {
            f"tls/{reader}.key": (user, 0o600) for reader, user in expected.items()
        }
        assert "tls/ca.crt" in found


def test_nginx_verifies_the_tls_certificates_of_its_upstream_processes(
    inventory: Inventory, tmp_path: Path
) -> None:
    text = render(inventory, tmp_path, "g1")["nginx.conf"].text
    assert "proxy_pass http://" not in text
    assert "proxy_ssl_verify on;" in text
    assert "proxy_ssl_name api.test;" in text
    assert "ssl_certificate /etc/saferoute/tls/host.crt;" in text


def test_nginx_serves_the_inventorys_public_certificate_even_without_internal_tls(
    inventory: Inventory, tmp_path: Path
) -> None:
    given = inventory.model_copy(update={"tls": False, "certificate": Path("/etc/public")})
    text = render(given, tmp_path, "g1")["nginx.conf"].text
    assert "ssl_certificate /etc/public/fullchain.pem;" in text
    assert "proxy_pass http://" in text
    assert "SAFEROUTE_ISSUER='https://" in render(given, tmp_path, "a")["saferoute.env"].text


def test_without_tls_no_tls_files_are_rendered(inventory: Inventory, tmp_path: Path) -> None:
    plain = inventory.model_copy(update={"tls": False})
    there, passwords = place.real(15), secrets.known(tmp_path)
    found = files.render(plain, plain.host("a"), there, passwords, tmp_path / "certificates")
    assert not [path for path in found if "tls" in path.parts]
    assert "TLS" not in found[there.etc / "saferoute.env"].text


def test_a_missing_certificate_is_reported(inventory: Inventory, tmp_path: Path) -> None:
    with pytest.raises(OperatorError, match=r"The certificate \S+ does not exist"):
        files.render(
            inventory, inventory.host("a"), place.real(15), secrets.known(tmp_path), tmp_path
        )


def unpack(inventory: Inventory, folder: Path, name: str) -> Path:
    """Write the certificates of host a into a new folder."""
    (folder / name).mkdir()
    for path, file in render(inventory, folder, "a").items():
        if path.endswith(".crt"):
            (folder / name / Path(path).name).write_text(file.text)
    return folder / name


def expiring(unpacked: Path) -> set[str]:
    """Return the subjects of the certificates in files that have at most 30 days left."""
    plain = {"database_sslmode": "disable", "redis_url": "redis://127.0.0.1"}
    found = inner(Settings(_env_file=None, tls_ca=unpacked / "ca.crt", **plain))
    soon = datetime.now(UTC) + timedelta(days=30)
    said = [f"{each.name}, and {each.remedy}" for each in found if each.expires_at < soon]
    return set(re.findall(r"(CN=[^,]+?) in /", " ".join(said)))


@pytest.mark.parametrize("lifetime", ["DAYS", "AUTHORITY_DAYS"])
def test_certificates_are_announced_and_can_be_renewed_host_by_host(
    inventory: Inventory, tmp_path: Path, lifetime: str
) -> None:
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(certificates, lifetime, 30)
        old = unpack(inventory, tmp_path, "old")
    assert expiring(old) >= {"CN=a", "CN=b", "CN=g1", "CN=g2", "CN=operator"}
    assert ("CN=Safe Route cluster" in expiring(old)) == (lifetime == "AUTHORITY_DAYS")
    new = unpack(inventory, tmp_path, "new")
    assert not expiring(new)
    for client, server in ((old, new), (new, old)):
        verify = ["openssl", "verify", "-x509_strict", "-CAfile", client / "ca.crt"]
        assert subprocess.run([*verify, server / "host.crt"]).returncode == 0


def test_check_asks_the_servers_of_every_host(inventory, tmp_path, monkeypatch) -> None:
    (tmp_path / "env").write_text(render(inventory, tmp_path, "a")["saferoute.env"].text)
    values = Settings(_env_file=tmp_path / "env", tls_ca=tmp_path / "certificates/ca.crt")
    monkeypatch.setattr(cluster_state, "known_inventory", lambda: inventory)
    monkeypatch.setattr(cluster_state, "processes", lambda: members._ordered(inventory, id))
    asked = Counter(name.split()[0] for name, _ in _probes(values))
    assert asked == {"PostgreSQL": 4, "Redis": 6, "Patroni": 3, "api-1": 3, "sos": 3, "live-1": 3}
