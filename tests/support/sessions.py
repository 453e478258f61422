"""Make access tokens and sessions older, so that tests need not wait."""

import time
from pathlib import Path
from typing import Any

import jwt
import orjson

from common.security import signing_keys
from tests.support.redis_cluster import TestCluster


def expired(tokens: dict[str, Any], folder: Path, hours: float) -> dict[str, str]:
    """Return the header for a token of the same session that expired `hours` ago."""
    claims = jwt.decode(tokens["access_token"], options={"verify_signature": False})
    claims["exp"] = int(time.time() - hours * 3600)
    claims["iat"] = claims["exp"] - 900
    key = signing_keys.read(folder)[0]
    token = jwt.encode(claims, jwt.Key.load(key.private, "EdDSA"), headers={"kid": key.kid})
    return {"Authorization": f"Bearer {token}"}


def set_back(cluster: TestCluster, user_id: str, **changes: float) -> None:
    """Shift timestamps in all of a user's sessions in Redis.

    Each keyword argument names a timestamp field and the number of seconds to add to it.
    """
    key = f"sessions:{{{user_id}}}"
    with cluster.master_of(key).connect(cluster.password) as redis:
        for session_id, text in redis.hgetall(key).items():
            state = orjson.loads(text)
            for name, seconds in changes.items():
                state[name] += seconds
            redis.hset(key, session_id, orjson.dumps(state))
