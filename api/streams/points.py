"""Positions sent over the WebSocket, handled like an HTTP call to record_points."""

from collections.abc import Mapping
from typing import Any

from api.callers.admission import Admission
from api.catalogue.cache import SCHEMA, Catalogue
from api.http.request_log import RequestLog, error_location
from api.rpc.call import Dispatcher
from api.rpc.group_commit import RECORD_POINTS
from api.shared.errors import OverloadedError, RequestError, mistake


class Points:
    """Records points, with the rules, limits, group commit, metrics and errors of `/rpc`."""

    def __init__(
        self,
        log: RequestLog,
        catalogue: Catalogue,
        admission: Admission,
        dispatcher: Dispatcher,
    ) -> None:
        self._log = log
        self._catalogue = catalogue
        self._admission = admission
        self._dispatcher = dispatcher

    async def record(self, authorization: bytes, arguments: Mapping[str, Any]) -> tuple[int, bytes]:
        """Call record_points. Return the HTTP status and the JSON body."""
        received = {b"authorization": authorization}
        running = self._log.began({"headers": received.items()})
        try:
            await self._dispatcher.gate.wait()
            caller = await self._admission.caller(received, is_urgent=True)
            endpoint = await self._catalogue.endpoint(SCHEMA, RECORD_POINTS)
            if endpoint is not None:
                running.function = endpoint.name
                await self._admission.admit(caller, endpoint.endpoint_class, "")
            answer = await self._dispatcher.call_by_name(
                RECORD_POINTS, arguments, caller, running.trace, path=f"/rpc/{RECORD_POINTS}"
            )
            status, body = 200, answer.encode()
        except RequestError as refusal:
            running.is_shed = isinstance(refusal, OverloadedError)
            status, _, body = refusal.answer()
        except Exception as error:
            running.mistake = error_location(error)
            status, _, body = mistake().answer()
        self._log.ended(running, status, body)
        return status, body
