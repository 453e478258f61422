-- An SOS finds its walk without reading everybody else's, although the statistics are from a quiet hour.
select plan(1);
create function pg_temp.add_walks(p_count integer, p_ended_at timestamptz) returns void language sql as $$
insert into core.journeys (journey_id, user_id, cell, started_at, ended_at, origin)
select gen_random_uuid(), md5(n::text)::uuid, 'dqcjr', now() - interval '1 hour', p_ended_at, st_point(-77.03, 38.9, 4326)
from generate_series(1, p_count) as n
$$;
select pg_temp.add_walks(3000, now());
analyze core.journeys;
select pg_temp.add_walks(300, null);

select tests.sign_up_zoe();
select tests.zoe();
select api.raise_sos();
reset role;
select cmp_ok(pg_stat_get_xact_tuples_returned('core.journeys_open'::regclass), '<', 300::bigint, 'the other open walks are not read');
