"""Priority calls keep to one connection, without letting the pool grow beyond its size."""

import random
from typing import Any

from api.database.idle import IdleConnections
from api.database.lanes import Lanes


class Connection:
    closed = False

    def is_closed(self) -> bool:
        return self.closed


def call(idle: IdleConnections, is_priority: bool) -> Any:
    connection: Any = idle.take(is_priority, is_last=False) or Connection()
    idle.put(connection, is_priority)
    return connection


def test_priority_calls_keep_a_used_connection_until_it_is_closed():
    idle = IdleConnections(is_pooled=False)
    first = call(idle, False)
    assert call(idle, True) is first
    second = call(idle, False)
    assert second is not first
    assert idle.take(True, is_last=False) is first
    first.closed = True
    assert call(idle, True) is second
    assert call(idle, False) is not second


def test_behind_a_pooler_no_call_gets_a_connection_to_the_other_pool():
    for is_priority in (False, True):
        idle = IdleConnections(is_pooled=True)
        call(idle, is_priority)
        assert idle.take(not is_priority, is_last=True) is None


def test_no_order_of_calls_opens_more_connections_than_the_pool_has():
    idle, lanes, dice = IdleConnections(is_pooled=False), Lanes(3), random.Random(1)
    running: list[tuple[Any, bool]] = []
    opened = set()
    for _ in range(2000):
        if running and dice.random() < 0.4:
            connection, is_priority = running.pop(dice.randrange(len(running)))
            idle.put(connection, is_priority)
            lanes.leave(is_priority)
        elif lanes.enter(is_priority := dice.random() < 0.5):
            connection = idle.take(is_priority, is_last=lanes.is_full) or Connection()
            running.append((connection, is_priority))
            opened.add(connection)
    assert len(opened) == 3
