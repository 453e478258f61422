"""`saferoute ha render` takes new secrets, but no backup passphrase that may be a mistake."""

import json

from ops.deployment.ha import inventory
from tests.support.command import saferoute_here


def test_a_new_backup_passphrase_replaces_no_hosts_files(tmp_path):
    def render_without(name):
        if (file := tmp_path / "secrets.json").exists():
            kept = {
                key: value for key, value in json.loads(file.read_text()).items() if key != name
            }
            file.write_text(json.dumps(kept))
        return saferoute_here("ha", "render", "--inventory", inventory.DEFAULT, "--out", tmp_path)

    assert render_without(None).returncode == 0
    assert render_without("redis").returncode == 0
    before = (tmp_path / "a.tar").read_bytes()
    assert "differs from the backup passphrase" in render_without("backup").stderr
    assert (tmp_path / "a.tar").read_bytes() == before
    for archive in tmp_path.glob("*.tar"):
        archive.unlink()
    assert render_without(None).returncode == 0
