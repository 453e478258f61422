"""Response schemas for incidents and reports."""

from api.schemas.operations import Operation, as_file, in_path, operation
from api.schemas.shapes import ID, LAT, LON, TEXT, TIME, WHOLE, list_of, one_of, record, ref
from api.schemas.types import Schema, nullable

COMPONENTS: dict[str, Schema] = {
    "Incident": record(
        report_id=ID,
        kind=TEXT,
        state=one_of("waiting", "accepted", "refused", "withdrawn"),
        reason=nullable(TEXT),
        lon=nullable(LON),
        lat=nullable(LAT),
        occurred_at=TIME,
        note=nullable(TEXT),
        reported_at=TIME,
        decided_at=nullable(TIME),
    ),
    "Report": record(
        report_id=ID,
        kind=TEXT,
        state=one_of("queued", "running", "ready", "failed"),
        done=WHOLE,
        total=WHOLE,
        error=nullable(TEXT),
        media_type=nullable(TEXT),
        bytes=nullable(WHOLE),
        asked_at=TIME,
        ended_at=nullable(TIME),
        expires_at=TIME,
    ),
}

SUBJECTS: dict[str, dict[str, Schema]] = {
    "Incidents and reports": {
        "report_incident": ref("Incident"),
        "withdraw_incident_report": ref("Incident"),
        "my_incident_reports": list_of(ref("Incident")),
        "request_report": ref("Report"),
        "report_status": ref("Report"),
        "my_reports": list_of(ref("Report")),
        "remove_report": {},
        "report_content": record(file_name=TEXT, media_type=TEXT, base64=TEXT),
    },
}

_MEDIA_TYPES = ("application/zip", "text/html", "application/gpx+xml", "application/json")

PATHS: dict[str, dict[str, Operation]] = {
    "/reports/{report_id}": {
        "get": operation(
            "download_report",
            "Incidents and reports",
            "Download a report or an export. Its state must be ready.",
            {200: as_file(*_MEDIA_TYPES)},
            parameters=[in_path("report_id", ID)],
            needs_token=True,
        )
    },
}
