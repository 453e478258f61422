-- The local time and emergency number come from the city at the position, or else from the phone.
select plan(7);
insert into core.cities (name, time_zone, utm_srid, walkable_bounds)
values ('London', 'Europe/London', 32630, st_makeenvelope(-0.2, 51.4, 0, 51.6, 4326));
select is_empty(
    'select from core.time_zone_aliases as a where not exists (select from core.countries as c where a.time_zone = any(c.time_zones))',
    'every alias leads to a country'
);
select api.start_journey(tests.id(1), 0, 0, time_zone => 'America/Sao_Paulo') from tests.zoe();
reset role;
select ok(
    live.journey_snapshot(tests.id(1), 0, 'exact')::jsonb @> '{"time_zone": "America/Sao_Paulo", "emergency_number": "190", "position": null}',
    'a share link has the time and number of her phone'
);

select tests.call_anonymously();
select is(
    api.local_facts('America/New_York', -0.1, 51.5)::jsonb,
    '{"time_zone": "Europe/London", "country": "GB", "emergency_number": "999", "is_mapped": true}', 'the city outranks the phone'
);
select is(
    api.local_facts('America/New_York', -74, 40.7)::jsonb,
    '{"time_zone": "America/New_York", "country": "US", "emergency_number": "911", "is_mapped": false}', 'elsewhere the phone decides'
);
select is(api.local_facts('Africa/Asmera') ->> 'country', 'ER', 'a former name leads to its own country');
select is(
    api.local_facts('UTC', -74, 40.7)::jsonb,
    '{"time_zone": null, "country": null, "emergency_number": null, "is_mapped": false}', 'a distant city gives no number'
);
select is(api.local_facts('Europe/Kiev', 500, 'NaN') ->> 'time_zone', 'Europe/Kyiv', 'an unusable position is ignored');
