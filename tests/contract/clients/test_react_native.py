"""Run the recipe of docs/how-to/write-a-client.md with the packed client."""

import json
import shutil
from pathlib import Path

from common.system.paths import REPOSITORY
from tests.contract.clients.cast import Cast
from tests.support.node import install_client, run

IMITATIONS = {
    "@react-native-async-storage/async-storage": "export default phone.store",
    "expo": "export const { fetch } = phone",
    "expo-task-manager": "export const defineTask = (_, task) => (phone.task = task)",
}


def test_the_recipe_works_on_an_imitated_phone(cast: Cast, tmp_path: Path) -> None:
    install_client(tmp_path)
    for name, source in IMITATIONS.items():
        (folder := tmp_path / "node_modules" / name).mkdir(parents=True)
        exports = dict.fromkeys((".", "./fetch"), "./index.mjs")
        (folder / "package.json").write_text(json.dumps({"exports": exports}))
        (folder / "index.mjs").write_text(source)
    page = (REPOSITORY / "docs/how-to/write-a-client.md").read_text()
    recipe, url = page.partition("```js\n")[2].partition("```")[0], cast.town.api.url
    (tmp_path / "safe-route.js").write_text(recipe.replace("https://walks.example", url))
    shutil.copy(Path(__file__).with_name("native.test.mjs"), tmp_path)
    run("node", "native.test.mjs", url, cast.token, cast.user_id, folder=tmp_path)
    points = "select count(*) from core.journey_points where user_id = %s"
    assert cast.town.one(points, cast.user_id) == 1
    hidden = """select count(*)
        from core.alert_positions as p join core.alerts as a using (alert_id)
        where a.user_id = %s and a.is_duress and p.accuracy_m = 7"""
    assert cast.town.one(hidden, cast.user_id) == 1, "positions go on after the duress code"
