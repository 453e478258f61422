"""Cutting a city out of a larger map."""

import subprocess
import sys

import osmium

from common.system.paths import REPOSITORY
from ops.loading.feeds.cutting import cut
from tests.support.osm_text import multipolygon, node, way, write_text

PEAK_OF_A_CUT = """
import sys
from pathlib import Path
from ops.loading.feeds.cutting import cut
cut(Path(sys.argv[1]), (0, 0, 2, 2), Path(sys.argv[2]))
print(Path("/proc/self/status").read_text().split("VmHWM:")[1].split()[0])
"""


def test_ways_that_leave_the_box_stay_whole_and_pull_in_no_others(tmp_path):
    whole = write_text(
        tmp_path / "whole.osm",
        *(node(9, 1, 1), node(1, 1, 1.5), node(2, 3, 1, {"barrier": "wall"}), node(3, 4, 1)),
        *(way(1, [1, 2, 77], {}), way(2, [2, 3], {})),
        *(multipolygon(1, [2], [], {}), multipolygon(2, [1, 2], [], {})),
    )
    cut(whole, (0, 0, 2, 2), city := tmp_path / "city.osm.pbf")
    kept = {f"{each.type_str()}{each.id}": len(each.tags) for each in osmium.FileProcessor(city)}
    assert kept == {"n9": 0, "n1": 0, "n2": 1, "w1": 0, "r2": 1}


def test_memory_does_not_follow_the_range_of_ids(tmp_path):
    nodes = (node(number, 1, 1) for number in range(1, 13_000_000_000, 30_000_000))
    files = write_text(tmp_path / "whole.osm", *nodes), tmp_path / "city.osm.pbf"
    peak_kb = subprocess.check_output([sys.executable, "-c", PEAK_OF_A_CUT, *files], cwd=REPOSITORY)
    assert int(peak_kb) < 300_000
