"""Every form of an OSM file gives the same streets, or a one-line error that says what to do."""

import bz2
import gzip
from pathlib import Path

import osmium
import pytest
from osmium.osm.mutable import Node, Way

from ops.loading import osm_files
from ops.loading.streets.network import Streets, cut, read
from ops.loading.tag_rules import Rules
from ops.shared.errors import OperatorError
from tests.support.osm_text import node, saved_as, way, write_text

FOOTWAY = {"highway": "footway"}
CORNERS = {1: (7.4, 43.7), 2: (7.401, 43.7), 3: (7.402, 43.7), 4: (7.401, 43.701)}
NODES = [node(number, *place) for number, place in CORNERS.items()]
WAYS = [way(11, [1, 2, 3], FOOTWAY), way(12, [2, 4], FOOTWAY)]


def streets(rules: Rules, path: Path) -> Streets:
    return cut(read(path, rules), rules)


@pytest.fixture
def text(tmp_path: Path) -> Path:
    return write_text(tmp_path / "town.osm", *NODES, *WAYS)


@pytest.mark.parametrize("name", ["town.pbf", "town.osm", "town.osm.gz", "town", "town.txt"])
@pytest.mark.parametrize("kind", ["osm", "osm.gz", "osm.bz2", "pbf"])
def test_the_format_is_detected_from_the_content(
    rules: Rules, text: Path, tmp_path: Path, name: str, kind: str
) -> None:
    folder = tmp_path / "saved"
    folder.mkdir()
    assert len(streets(rules, saved_as(text, folder / name, kind)).first) == 3


def test_o5m_is_read_unless_it_is_truncated(rules: Rules, tmp_path: Path) -> None:
    """The bytes are two nodes and a footway, encoded by hand from the o5m specification."""
    nodes = "100b0200809ac94680dde0a003 10060200a09c0100"
    footway = "11160e0002020200" + b"highway\0footway\0".hex()
    content = bytes.fromhex(f"ffe0046f356d32 ff {nodes} ff {footway} fe")
    path = tmp_path / "town.o5m"
    path.write_bytes(content)
    assert streets(rules, path).length_m.tolist() == pytest.approx([80.6], abs=0.1)
    path.write_bytes(content[:-25])
    with pytest.raises(OperatorError, match="not a whole OSM file"):
        read(path, rules)


def test_ways_may_come_before_their_nodes(rules: Rules, tmp_path: Path) -> None:
    path = write_text(tmp_path / "town.osm", *WAYS, *reversed(NODES))
    assert len(streets(rules, path).first) == 3


def test_node_locations_that_are_stored_in_the_ways_are_read(rules: Rules, tmp_path: Path) -> None:
    """`osmium add-locations-to-ways` and Overpass write such files, which have no nodes."""
    path = tmp_path / "town.osm.pbf"
    kind = osmium.io.File(str(path), "pbf,locations_on_ways=true")
    nodes = osmium.osm.NODE
    table = osmium.index.create_map("flex_mem")
    source = write_text(tmp_path / "town.osm", *NODES, *WAYS)
    with osmium.SimpleWriter(kind) as writer:
        for entity in osmium.FileProcessor(str(source)).with_locations(table):
            if not entity.is_node():
                writer.add(entity)
    assert not list(osmium.FileProcessor(str(path), nodes))
    assert len(streets(rules, path).first) == 3


def test_nodes_and_ways_with_negative_ids_are_read(rules: Rules, tmp_path: Path) -> None:
    """JOSM numbers new nodes and ways from -1 down."""
    drawn = [node(-5, 7.402, 43.701), way(-6, [3, -5, 4], FOOTWAY)]
    path = write_text(tmp_path / "town.osm", *drawn, *NODES, *WAYS)
    found = streets(rules, path)
    assert len(found.first) == 4
    assert found.length_m.sum() == pytest.approx(2 * 80.6 + 111.1 + 80.6 + 111.1, abs=0.5)


def test_concatenated_extracts_yield_only_the_newest_version_of_each_way(
    rules: Rules, tmp_path: Path
) -> None:
    newer = way(12, [2, 4], {"highway": "footway", "foot": "no"}, version=2)
    path = write_text(tmp_path / "town.osm", *NODES, *WAYS, *NODES, WAYS[0], newer)
    found = streets(rules, path)
    assert [way.osm_way_id for way in found.ways] == [11]
    assert len(found.first) == 1


def test_streets_connect_across_the_date_line(rules: Rules, tmp_path: Path) -> None:
    """OSM splits ways at the date line, with one node at 180 degrees and another at -180."""
    nodes = [node(1, 179.999, -16.8), node(2, 180, -16.8), node(3, -180, -16.8)]
    nodes += [node(4, -179.999, -16.8)]
    ways = [way(1, [1, 2], FOOTWAY), way(2, [3, 4], FOOTWAY)]
    found = streets(rules, write_text(tmp_path / "village.osm", *nodes, *ways))
    assert set(found.component.tolist()) == {1}
    assert found.length_m.tolist() == pytest.approx([106.6, 106.6], abs=0.1)


def test_a_history_file_is_refused_with_the_command_that_converts_it(
    rules: Rules, tmp_path: Path
) -> None:
    path = tmp_path / "town.osh.pbf"
    with osmium.SimpleWriter(osmium.io.File(str(path), "osh.pbf")) as writer:
        for number, place in CORNERS.items():
            writer.add_node(Node(id=number, version=1, visible=True, location=place))
        writer.add_way(Way(id=1, version=1, visible=True, nodes=[1, 2], tags=FOOTWAY))
        writer.add_way(Way(id=1, version=2, visible=False))
    for name in ("town.osh.pbf", "town.osm.pbf"):
        with pytest.raises(OperatorError, match="osmium time-filter"):
            read(path.rename(tmp_path / name), rules)
        path = tmp_path / name


@pytest.mark.parametrize(
    ("content", "words"),
    [
        (b"<!DOCTYPE html><html>Too many requests</html>", "not an OSM file"),
        (b'{"version": 0.6, "elements": []}', "not an OSM file"),
        (b"PK\x03\x04 and more", "unpack it"),
        (b'<osmChange version="0.6"></osmChange>', "an OSM change file"),
        (gzip.compress(b"CCN,DATE\n1,2", mtime=0), "not an OSM file"),
        (gzip.compress(b"\0\0\0\x0e\n\tOSMHeader", mtime=0), "unpack it"),
        (gzip.compress(b"<osm>" + bytes(range(256)) * 40, mtime=0)[:60], "not a whole OSM file"),
        (bz2.compress(b"<osm></osm>")[:-8], "not a whole OSM file"),
        (b'<osm version="0.6"><node id="1" lat="1" lon="2"/>', "not a whole OSM file"),
        (b"<osm><way id='1' action='delete' visible='true'/></osm>", "deleted in JOSM"),
        (b'<osm><way id="1" version="2" visible="false"/></osm>', "osmium time-filter"),
        (b"<osm><remark> runtime error: Query timed out</remark></osm>", "from Overpass"),
    ],
)
def test_unusable_files_are_refused_with_a_one_line_reason(
    rules: Rules, tmp_path: Path, content: bytes, words: str
) -> None:
    path = tmp_path / "town.osm.pbf"
    path.write_bytes(content)
    with pytest.raises(OperatorError, match=words) as error:
        read(path, rules)
    assert "\n" not in str(error.value)


def test_a_country_sized_file_is_refused_after_reading_only_its_first_nodes(
    rules: Rules, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """The file has no ways, so the error would be different if the importer read the whole file
    before refusing it.
    """
    nodes = [node(number, number % 100 / 10, 45) for number in range(1, 3000)]
    path = write_text(tmp_path / "country.osm", *nodes)
    monkeypatch.setattr(osm_files, "_QUICK_BYTES", 1000)
    monkeypatch.setattr(osm_files, "_SAMPLED_NODES", 1000)
    with pytest.raises(OperatorError, match="osmium extract"):
        read(path, rules)
