"""Compare the contraction hierarchy's cheapest paths with those of SciPy's Dijkstra."""

from types import SimpleNamespace

import numpy as np
import pytest
from scipy.sparse import coo_array
from scipy.sparse.csgraph import dijkstra

from common.graphs import processor
from common.graphs.hierarchy import NEVER, Hierarchy, Weights, node_order

NODES, LINKS = 120, 260


def random_network(library: str) -> tuple[np.ndarray, np.ndarray, Hierarchy]:
    """Build a random network that includes parallel arcs."""
    dice = np.random.default_rng(22)
    tails, heads = dice.integers(NODES, size=(2, LINKS))
    tails, heads = np.concatenate([tails, tails[:20]]), np.concatenate([heads, heads[:20]])
    if library == "scipy":
        with pytest.MonkeyPatch.context() as patch:
            patch.setattr(processor, "missing_feature", lambda: "AVX2")
            return tails, heads, Hierarchy(np.arange(NODES), tails, heads)
    if processor.missing_feature():
        pytest.skip("this processor cannot run RoutingKit")
    order = node_order(tails, heads, *dice.random((2, NODES)))
    return tails, heads, Hierarchy(order, tails, heads)


@pytest.fixture(scope="module", params=["routingkit", "scipy"])
def network(request: pytest.FixtureRequest) -> tuple[np.ndarray, np.ndarray, Hierarchy]:
    return random_network(request.param)


@pytest.mark.parametrize("highest", [10, 10_000, NEVER // 3])
def test_routingkit_and_scipy_agree_on_searches_with_several_starts_and_ends(
    highest, monkeypatch
) -> None:
    """The cases include a first search radius that is too small, a start with no cost, and a sum of
    costs that overflows.
    """
    monkeypatch.setattr("common.graphs.portable_search._FIRST_RADIUS", 1)
    (tails, heads, fast), (*_, portable) = map(random_network, ("routingkit", "scipy"))
    dice = np.random.default_rng(highest)
    costs = dice.integers(1, highest, len(tails))
    searches = Weights(fast, costs), Weights(portable, costs)
    for _ in range(100):
        nodes = dice.choice(NODES, 4, replace=False).tolist()
        starts = {nodes[0]: 0, nodes[1]: int(dice.integers(highest))}
        ends = {nodes[dice.integers(3)]: int(dice.integers(highest)), nodes[3]: 0}
        wanted, path = (each.search([*starts.items()], [*ends.items()]) for each in searches)
        assert (path and path.cost) == (wanted and wanted.cost)
        if path is not None:
            assert [path.first, *heads[path.arcs]] == [*tails[path.arcs], path.last]
            assert starts[path.first] + costs[path.arcs].sum() + ends[path.last] == path.cost


@pytest.mark.parametrize("seed", range(3))
def test_path_costs_equal_those_of_dijkstra(
    network: tuple[np.ndarray, np.ndarray, Hierarchy], seed: int
) -> None:
    """The same contraction hierarchy gives correct results for any set of arc costs, including
    costs that close some arcs.
    """
    tails, heads, hierarchy = network
    dice = np.random.default_rng(seed)
    costs = dice.integers(1, 10_000, len(tails))
    costs[dice.random(len(costs)) < 0.1] = NEVER
    weights = Weights(hierarchy, costs)
    is_open = costs < NEVER
    # Keep only the cheapest of parallel arcs, because a sparse array would add them up.
    order = np.lexsort([costs, heads, tails])
    order = order[is_open[order]]
    pairs, first = np.unique(tails[order] * NODES + heads[order], return_index=True)
    graph = coo_array((costs[order][first], (pairs // NODES, pairs % NODES)), (NODES, NODES))
    expected = dijkstra(graph.tocsr())
    found = 0
    for start, end in dice.integers(NODES, size=(300, 2)).tolist():
        path = weights.search([(start, 5)], [(end, 7)])
        assert (path.cost - 12 if path else np.inf) == expected[start, end]
        if path is not None:
            assert costs[path.arcs].sum() == path.cost - 12
            assert (path.first, path.last) == (start, end)
            found += 1
    assert 0 < found < 300


@pytest.mark.parametrize(
    ("hwcap", "hwcap2", "missing"), [(1 << 22, 2, None), (1 << 22, 0, "SVE2"), (0, 2, "SVE")]
)
def test_routingkit_needs_both_sve_and_sve2_on_arm(
    monkeypatch: pytest.MonkeyPatch, hwcap: int, hwcap2: int, missing: str | None
) -> None:
    libc = SimpleNamespace(getauxval={16: hwcap, 26: hwcap2}.get)
    monkeypatch.setattr("platform.machine", lambda: "aarch64")
    monkeypatch.setattr("ctypes.CDLL", lambda _: libc)
    assert processor.missing_feature.__wrapped__() == missing
