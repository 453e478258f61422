"""Simultaneous analyses of one street share a model call."""

from concurrent.futures import ThreadPoolExecutor

import psycopg

from tests.support.analysed_street import WALK, settle
from tests.support.waiting import eventually

ANALYZE = "select core.analyze_route(gen_random_uuid(), gen_random_uuid(), %s, '2017-06-07Z', 'en')"


def test_a_second_request_for_the_same_texts_does_not_keep_them_from_a_worker(
    db: psycopg.Connection,
) -> None:
    settle(db)
    db.execute(ANALYZE, [WALK])  # Cache the crime counts, so that the requests meet at the texts.
    db.execute("select tasks.offer_ai_model(false, 'gemini', 'light', 1, false)")
    with (
        psycopg.connect(db.info.dsn, password=db.info.password) as second,
        ThreadPoolExecutor() as pool,
    ):
        waits = f"select pg_blocking_pids({second.info.backend_pid}) <> '{{}}'"
        with db.transaction():
            db.execute(ANALYZE, [WALK])
            later = pool.submit(second.execute, ANALYZE, [WALK])
            eventually(lambda: db.execute(waits).fetchone() == (True,))
        later.result()
        # The second request has not committed yet, and the queued texts fill one call.
        [queued] = db.execute("select count(*)::integer from core.segment_texts").fetchone()
        [claim] = db.execute("select tasks.claim_segment_texts(p_most => %s)", [queued]).fetchone()
        assert len(claim.get("segments", [])) == queued > 0
