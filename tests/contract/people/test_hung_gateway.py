"""Messages that a hung live gateway leaves unread do not fill Redis, so sign-in still works."""

import json
import signal
from contextlib import closing

import psycopg
import pytest
from websockets.sync.client import connect

from api.rpc.publications import channel
from tests.contract.people.person import Person
from tests.support.postgres import Primary
from tests.support.redis_cluster import TestCluster
from tests.support.serving import serve
from tests.support.waiting import eventually
from tests.support.walks import Walk, start

pytestmark = pytest.mark.servers

POSITION = {
    "type": "position",
    "topic": "journey:0192f0c1-0000-7000-8000-000000000001",
    "seq": 1_800_000_000_000_000,
    "lon": -77.03,
    "lat": 38.9,
    "recorded_at": "2026-12-20T12:00:00.000000Z",
    "speed_mps": 1.4,
}
AT_ONCE = 2_000
MOST = 200_000
"""The maximum number of positions that the test publishes, about 40 MB in total. It is this large
because the kernel's socket buffers absorb the first few MB.
"""


def test_people_sign_in_while_a_gateway_hangs(
    person: Person,
    database: psycopg.Connection,
    primary: Primary,
    settings: dict[str, str],
    redis_cluster: TestCluster,
) -> None:
    master = redis_cluster.master_of(f"sessions:{{{person.sign_up()['user_id']}}}")
    walk = Walk()
    while redis_cluster.master_of(channel(f"journey:{walk.journey_id}")) != master:
        walk = Walk()
    start(database, [walk])
    topic = f"journey:{walk.journey_id}"
    with (
        serve([primary.port], "contract", primary.password, "api.live", **settings) as gateway,
        connect(f"{gateway.url}/live", additional_headers=walk.headers) as watcher,
        closing(master.connect(redis_cluster.password)) as redis,
    ):
        watcher.send(json.dumps({"subscribe": topic}))
        eventually(lambda: redis.pubsub_shardnumsub(channel(topic))[0][1] == 1)
        gateway.process.send_signal(signal.SIGSTOP)
        try:
            told = 0
            while redis.client_list(_type="pubsub") and told < MOST:
                stream = redis.pipeline(transaction=False)
                for _ in range(AT_ONCE):
                    stream.execute_command("SPUBLISH", channel(topic), json.dumps(POSITION))
                stream.execute()
                told += AT_ONCE
                kept = max(int(one["omem"]) for one in redis.client_list())
                assert kept < 2 * 1024 * 1024
            assert person.sign_in().status_code == 200
            assert told < MOST, "it was cut off"
        finally:
            gateway.process.send_signal(signal.SIGCONT)
        eventually(lambda: redis.pubsub_shardnumsub(channel(topic))[0][1] == 1)
