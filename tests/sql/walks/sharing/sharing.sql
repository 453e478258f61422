-- Tests share links: what they show, how precisely, and until when.
select plan(29);

-- Opens a link as the live gateway does, with the token that a watcher presents.
create function pg_temp.opened(p_link text) returns json language plpgsql as $$
declare
    v_share json;
begin
    set local session authorization authenticator;
    v_share := live.open_share(sha256(convert_to(split_part(p_link, '#', 2), 'UTF8')));
    reset session authorization;
    return v_share;
end
$$;
create function pg_temp.seen(p_share json, p_since_seq bigint default null) returns json language plpgsql as $$
declare
    v_seen json;
begin
    set local session authorization authenticator;
    v_seen := live.journey_snapshot(
        (p_share ->> 'journey_id')::uuid, coalesce(p_since_seq, (p_share ->> 'since_seq')::bigint), p_share ->> 'precision'
    );
    reset session authorization;
    return v_seen;
end
$$;

insert into core.cities (name, time_zone, utm_srid, walkable_bounds)
values ('Washington', 'America/New_York', 32618, st_makeenvelope(-77.2, 38.8, -76.9, 39, 4326));
select tests.authenticate_as(tests.walker());
select api.start_journey(tests.walk_id(), -77.03, 38.9, -77.02, 38.91);
select api.record_points(tests.walk_id(), json_build_array(
    json_build_object('recorded_at', now() - interval '2 minutes', 'lon', -77.03, 'lat', 38.9),
    json_build_object('recorded_at', now() - interval '1 minute', 'lon', -77.0294, 'lat', 38.9004, 'battery_pct', 41)
));
select is(api.my_shares(tests.walk_id())::text, '[]', 'a walk is shared with nobody at first');
create temporary table shares as
select
    api.share_journey(tests.walk_id()) as exact,
    api.share_journey(tests.walk_id(), '8 hours', 'street') as street,
    api.share_journey(tests.walk_id(), '1 hour', 'area') as area;
grant select on shares to public;
select matches(
    (select s.exact ->> 'link' from shares as s), '^http://127.0.0.1:18000/watch#[A-Za-z0-9_-]{43}$',
    'the link carries its token in the URL fragment, so that the token appears in no server log'
);
select is((select (s.exact ->> 'expires_at')::timestamptz from shares as s), now() + interval '8 hours', 'a link is valid for eight hours by default');
select is((select (s.area ->> 'expires_at')::timestamptz from shares as s), now() + interval '1 hour', 'a link is valid for the requested time');
select is(json_array_length(api.my_shares(tests.walk_id())), 3, 'the walker lists their links');
select unalike(api.my_shares(tests.walk_id())::text, '%watch#%', 'the list of links omits their tokens');
select throws_ok($$select api.share_journey(tests.walk_id(), '8 days')$$, 'SR018', null, 'a link that would be valid for more than a week is rejected');
select throws_ok($$select api.share_journey(tests.walk_id(), '-1 hour')$$, 'SR018', null, 'a link with a negative lifetime is rejected');
select throws_ok($$select api.share_journey(tests.walk_id(), '1 hour', 'metre')$$, 'SR018', null, 'an unknown precision is rejected');
select throws_ok($$select api.share_journey('00000000-0000-7000-8000-000000000009')$$, 'SR002', null, 'an unknown walk cannot be shared');
reset role;
select is_empty(
    $$select from core.journey_shares as s, shares as t where s::text like '%' || split_part(t.exact ->> 'link', '#', 2) || '%'$$,
    'the token is not stored in plain text'
);

select is(
    (select pg_temp.opened(s.exact ->> 'link')::jsonb - 'share_id' from shares as s),
    jsonb_build_object(
        'journey_id', tests.walk_id(), 'precision', 'exact', 'show_route', false, 'is_use_recorded', false, 'since_seq', core.microseconds(now()),
        'expires_at', now() + interval '8 hours'
    ),
    'open_share returns the walk, precision and expiry of the link'
);
select ok(pg_temp.opened('http://127.0.0.1:18000/watch#forged') is null, 'a forged link opens nothing');
select is(
    (select pg_temp.seen(pg_temp.opened(s.exact ->> 'link'))::jsonb - array['position', 'seq'] from shares as s),
    jsonb_build_object(
        'type', 'snapshot', 'topic', 'journey:' || tests.walk_id(), 'state_seq', 0, 'state', 'active', 'reason', null,
        'expected_at', null, 'eta', null, 'ended_at', null, 'path', '[]'::json,
        'precision', 'exact', 'battery_pct', 41, 'time_zone', 'America/New_York', 'emergency_number', '911', 'alert', null,
        'is_riding', false
    ),
    'the snapshot has the state of the walk, but omits the walker''s identity, the origin, the destination and the path from before the link was created'
);
select is(
    (select pg_temp.seen(pg_temp.opened(s.exact ->> 'link')) -> 'position' ->> 'lat' from shares as s), '38.9004',
    'the snapshot has the walker''s position'
);
insert into core.cities (name, time_zone, utm_srid, walkable_bounds)
values ('Georgetown', 'America/New_York', 32618, st_makeenvelope(-77.1, 38.85, -77, 38.95, 4326));
select is(
    (select pg_temp.seen(pg_temp.opened(s.exact ->> 'link')) ->> 'time_zone' from shares as s), 'America/New_York',
    'the snapshot has a time zone even if the position lies within the bounds of two cities'
);
select is(
    (select pg_temp.seen(pg_temp.opened(s.exact ->> 'link'), 0) -> 'path' from shares as s)::text,
    json_build_array(
        json_build_array(-77.03, 38.9, core.microseconds(now() - interval '2 minutes')),
        json_build_array(-77.0294, 38.9004, core.microseconds(now() - interval '1 minute'))
    )::text,
    'a snapshot from sequence number 0 has the whole path'
);
select cmp_ok(
    (
        select
            st_distance(
                st_point((p.p ->> 'lon')::float8, (p.p ->> 'lat')::float8, 4326)::geography, 'srid=4326;point(-77.0294 38.9004)'
            )
        from shares as s, lateral (select pg_temp.seen(pg_temp.opened(s.street ->> 'link')) -> 'position') as p (p)
    ), '<', 71::float8, 'a link with the precision street shows a position that is off by at most half the diagonal of a 100 m grid cell'
);
select is(
    (select pg_temp.seen(pg_temp.opened(s.area ->> 'link'))::jsonb #>> '{position,lat}' from shares as s),
    (round((round(38.9004 / (1000 / 111320.0)) * 1000 / 111320.0), 6)::float8)::text,
    'a link with the precision area rounds the position to a 1 km grid'
);
select is(
    (select json_array_length(pg_temp.seen(pg_temp.opened(s.area ->> 'link'), 0) -> 'path') from shares as s), 1,
    'positions that round to the same grid point appear once in the path'
);

-- Positions and states have separate sequence numbers, because the phone's clock may differ from the server's.
select set_config('request.jwt.claims', json_build_object('sub', tests.walker())::text, true);
select core.watch_journey(
    tests.walker(), tests.walk_id(), null, null, null, null, '5 minutes', null, null, null, now() + interval '1 minute'
);
select results_eq(
    $$select (s.seen ->> 'seq')::bigint, (s.seen ->> 'state_seq')::bigint > core.microseconds(now()), s.seen ->> 'state'
      from (select pg_temp.seen(pg_temp.opened(street ->> 'link')) as seen from shares) as s$$,
    $$select core.microseconds(now() - interval '1 minute'), true, 'active'$$, 'seq is the sequence number of the newest position, and state_seq that of the newest state change'
);

select tests.authenticate_as(tests.walker());
select is(
    (select api.revoke_share((s.exact ->> 'share_id')::uuid) ->> 'is_open' from shares as s), 'false', 'the walker can revoke a link'
);
select is(
    (select api.revoke_share((s.exact ->> 'share_id')::uuid) ->> 'is_open' from shares as s), 'false', 'revoking a link twice is harmless'
);
reset role;
select ok((select pg_temp.opened(s.exact ->> 'link') is null from shares as s), 'a revoked link opens nothing');
select results_eq(
    $$select coalesce(to_timestamp(ends_at) > now(), false) from shares, unnest(live.share_leases(
        array[(exact ->> 'share_id')::uuid, (street ->> 'share_id')::uuid], array[tests.walk_id(), tests.walk_id()]
    )) as ends_at$$,
    array[false, true],
    'only the revoked link has lost its lease'
);
update core.journey_shares set expires_at = now()
where expires_at < now() + interval '2 hours';
select ok((select pg_temp.opened(s.area ->> 'link') is null from shares as s), 'an expired link opens nothing');

select tests.authenticate_as(tests.walker());
select api.end_journey(tests.walk_id(), now());
reset role;
select is(
    (select (pg_temp.opened(s.street ->> 'link') ->> 'expires_at')::timestamptz from shares as s), now() + interval '10 minutes',
    'a link stays valid for ten minutes after the walk ends'
);
update core.journeys set started_at = now() - interval '1 hour', ended_at = now() - interval '10 minutes';
select ok((select pg_temp.opened(s.street ->> 'link') is null from shares as s), 'a link stops working ten minutes after the walk has ended');
select tests.authenticate_as(tests.walker());
select throws_ok($$select api.share_journey(tests.walk_id())$$, 'SR095', null, 'an ended walk cannot be shared');
reset role;
