"""Response schemas for routes, risk and crimes."""

from typing import Any

from api.schemas.shapes import (
    BOUNDS,
    FLAG,
    ID,
    LAT,
    LOCAL,
    LON,
    METRES,
    NUMBER,
    SECONDS,
    SHARE,
    TEXT,
    TIME,
    WHOLE,
    about,
    by_name,
    feature,
    geometry,
    list_of,
    nullables,
    one_of,
    record,
    ref,
    with_more,
)
from api.schemas.types import Schema, nullable

_DATA = nullables(TIME, "data_from", "data_until")
"""The period of the crime data that a response is based on."""
_ISOLATION: dict[str, Any] = {
    "isolated_m": METRES,
    "isolated_stretches": list_of(ref("IsolatedStretch")),
}
_TRAFFIC: dict[str, Any] = {"fast_road_m": nullable(METRES), "unmarked_crossings": nullable(WHOLE)}
_NEEDS = {
    "step_free_unknown_m": about(nullable(METRES), "Metres not known to be step-free, if asked."),
    "keep_away_m": about(nullable(METRES), "Metres inside the circles of keep_away, if given."),
}
_CAUTION = one_of(
    *("steps", "forbidden_crossing", "fast_road", "risky", "isolated", "private"),
    *("unknown", "partly_known", "unreliable", "untested", "more_crime", "slightly_more_crime"),
    *("step_free_unknown", "step_free_old_map", "step_free_carriageway"),
    *("inside_keep_away", "approaches_keep_away"),
)
_ADVANTAGE = one_of(
    *("less_crime", "slightly_less_crime", "less_isolation", "less_traffic"),
    *("more_company", "more_step_free"),
)
_SAFER_WALK = record(
    aversion=NUMBER, length_m=METRES, duration_s=SECONDS, exposure=NUMBER, isolated_m=METRES
)
_FINDING = record(kind=TEXT, text=TEXT, rests_on=list_of(TEXT))
_ANALYSIS: dict[str, Any] = {
    "analysis_id": ID,
    "state": one_of("writing", "ready", "figures"),
    "notice": nullable(TEXT),
    "language": TEXT,
    "hours": TEXT,
    "is_dark": nullable(FLAG),
    **_DATA,
    "stretches": list_of(
        record(
            from_m=METRES,
            to_m=METRES,
            risk=nullable(SHARE),
            covered_share=SHARE,
            isolated_m=nullable(METRES),
            isolation_reason=nullable(TEXT),
            text=nullable(TEXT),
            findings=list_of(_FINDING),
            figures=nullable(by_name(record(crimes=WHOLE, timed=WHOLE, then=WHOLE))),
            written_by=nullable(
                record(
                    model=TEXT,
                    provider=TEXT,
                    is_stand_in=FLAG,
                    at=TIME,
                    is_about_older_data=FLAG,
                    data_until=nullable(TIME),
                )
            ),
        )
    ),
}

COMPONENTS: dict[str, Schema] = {
    "IsolatedStretch": record(
        from_m=METRES,
        to_m=METRES,
        isolated_m=METRES,
        street=nullable(TEXT),
        reason=one_of(
            *("woods", "park", "cemetery", "industrial", "tunnel", "unlit", "no sidewalk"),
            *("service road", "away from streets", "far from houses"),
        ),
        lon=LON,
        lat=LAT,
    ),
    "RouteClosure": record(
        relation=about(one_of("passes", "ends_at", "goes_round"), "How the route meets it."),
        **nullables(TEXT, "name", "street"),
        lon=LON,
        lat=LAT,
    ),
    "Route": feature(
        geometry("LineString"),
        with_more(
            record(
                label=about(
                    nullable(TEXT),
                    "One or more of shortest, balanced and safest. If covered_share is below 0.8, "
                    "or the city's risk predicts no better than chance, cautious replaces safest.",
                ),
                warning=about(
                    nullable(TEXT),
                    "The walk's dangers, in English. If it has more exposure than the shortest, "
                    "this also names what it avoids in return.",
                ),
                cautions=list_of(_CAUTION),
                closures=list_of(ref("RouteClosure")),
                advantages=about(list_of(_ADVANTAGE), "Compared with the shortest walk."),
                advantages_over_previous=about(
                    list_of(_ADVANTAGE), "Compared with the walk of the next lower aversion."
                ),
                aversion=NUMBER,
                aversions=list_of(NUMBER),
                best_for=NUMBER,
                length_m=METRES,
                duration_s=SECONDS,
                allowed_s=about(SECONDS, "After this time, a watch counts her as late by default."),
                exposure={"type": "number", "description": "Metres, weighted by risk."},
                risk=nullable(SHARE),
                length_diff_m=nullable(METRES),
                exposure_diff=nullable(NUMBER),
                proven_optimal=FLAG,
                covered_share=about(SHARE, "The share of the walk that crime data covers."),
                lit_m=METRES,
                unlit_m=METRES,
                light_unknown_m=METRES,
                **_ISOLATION,
                **_TRAFFIC,
                **_NEEDS,
                forbidden_crossings=nullable(WHOLE),
                method=TEXT,
                steps=list_of(
                    record(
                        instruction=TEXT,
                        turn=one_of(
                            *("depart", "straight", "left", "right", "slight left", "slight right"),
                            *("sharp left", "sharp right", "roundabout left", "roundabout right"),
                        ),
                        is_private=FLAG,
                        street=nullable(TEXT),
                        metres=METRES,
                        risk=nullable(SHARE),
                        isolated_m=METRES,
                        **_TRAFFIC,
                    )
                ),
                risky_stretches=list_of(
                    record(
                        from_m=METRES,
                        to_m=METRES,
                        risk=SHARE,
                        incidents=by_name(WHOLE),
                    )
                ),
            ),
            guidance=ref("OsrmRoute"),
        ),
    ),
    "Routes": with_more(
        record(
            type={"const": "FeatureCollection"},
            city=TEXT,
            time_zone=TEXT,
            local_time=LOCAL,
            weekday=TEXT,
            hour={"type": "integer", "minimum": 0, "maximum": 23},
            is_dark=FLAG,
            **_DATA,
            is_data_old=FLAG,
            walking_speed_mps=NUMBER,
            start_distance_m=METRES,
            end_distance_m=METRES,
            is_start_distant=FLAG,
            is_end_distant=FLAG,
            start_obstacle=nullable(TEXT),
            end_obstacle=nullable(TEXT),
            notice=nullable(TEXT),
            max_detour=nullable(NUMBER),
            much_safer_walk=about(
                nullable(_SAFER_WALK), "A walk beyond max_detour that would halve the exposure."
            ),
            features=list_of(ref("Route")),
        ),
        waypoints=list_of(ref("OsrmWaypoint")),
    ),
    "Departure": record(
        depart_at=TIME,
        local_time=LOCAL,
        **_NEEDS,
        length_m=METRES,
        duration_s=SECONDS,
        exposure=NUMBER,
        isolated_m=METRES,
        is_dark=FLAG,
        covered_share=nullable(SHARE),
    ),
    "Departures": record(
        city=TEXT,
        time_zone=TEXT,
        best=nullable(ref("Departure")),
        notice=nullable(TEXT),
        departures=list_of(ref("Departure")),
    ),
    "Reach": record(
        type={"const": "FeatureCollection"},
        city=TEXT,
        local_time=LOCAL,
        is_dark=FLAG,
        notice=nullable(TEXT),
        minutes=NUMBER,
        listed_minutes=NUMBER,
        start_distance_m=METRES,
        **_DATA,
        features=list_of(
            {
                "anyOf": [
                    feature(
                        {"anyOf": [geometry("Polygon"), geometry("MultiPolygon")]},
                        record(
                            kind={"const": "area"},
                            streets_m=METRES,
                            step_free_unknown_m=nullable(METRES),
                            covered_share=nullable(SHARE),
                        ),
                    ),
                    feature(
                        geometry("MultiLineString"),
                        record(
                            kind={"const": "street"},
                            street=nullable(TEXT),
                            metres=METRES,
                            minutes=NUMBER,
                            risk=nullable(SHARE),
                            isolated_m=METRES,
                            lit_m=METRES,
                            unlit_m=METRES,
                            light_unknown_m=METRES,
                        ),
                    ),
                ]
            }
        ),
    ),
    "Safety": record(
        score=nullable({"type": "number", "minimum": 0, "maximum": 100}),
        risk=nullable(SHARE),
        exposure=nullable(NUMBER),
        covered_share=SHARE,
        length_m=METRES,
        **_ISOLATION,
        fast_road_m=nullable(METRES),
        closures=list_of(ref("RouteClosure")),
        notice=nullable(TEXT),
        city=TEXT,
        local_time=LOCAL,
        is_dark=FLAG,
        **_DATA,
        method=TEXT,
        segments=list_of(
            record(
                from_m=METRES,
                to_m=METRES,
                risk=nullable(SHARE),
                covered_share=SHARE,
                isolated_m=METRES,
                isolation_reason=nullable(TEXT),
                geometry=geometry("LineString"),
            )
        ),
    ),
    "Risk": record(
        risk=nullable(SHARE),
        is_known=FLAG,
        city_mean_risk=nullable(SHARE),
        street=nullable(TEXT),
        distance_m=nullable(METRES),
        city=TEXT,
        local_time=LOCAL,
        **_DATA,
        notice=nullable(TEXT),
    ),
    "Crimes": record(
        type={"const": "FeatureCollection"},
        city=nullable(TEXT),
        radius_m=METRES,
        since=nullable(TIME),
        until=nullable(TIME),
        **_DATA,
        is_covered=nullable(FLAG),
        is_complete=FLAG,
        features=list_of(
            feature(
                geometry("Point"),
                record(
                    distance_m=METRES,
                    category=TEXT,
                    offence_class=nullable(TEXT),
                    occurred_at=TIME,
                    time_precision=TEXT,
                    reported_by=one_of("people", "police"),
                ),
            )
        ),
    ),
    "City": record(
        name=TEXT,
        display_name=TEXT,
        country=nullable(TEXT),
        emergency_number=nullable(TEXT),
        bounds=BOUNDS,
        centre=list_of(NUMBER),
        time_zone=TEXT,
        **_DATA,
        risk_test=nullable(TEXT),
        is_demo=FLAG,
    ),
    "Street": record(
        name=TEXT,
        city=TEXT,
        lon=LON,
        lat=LAT,
        bounds=BOUNDS,
        length_m=METRES,
        distance_m=nullable(METRES),
    ),
    "Analysis": record(**_ANALYSIS),
}
