-- Tests that a call writes one version of its watch's row, and that this version has all of the call's changes.
select plan(20);
create temporary sequence walks;
select nextval('walks');

create function pg_temp.versions() returns bigint language sql as $$
select pg_stat_get_xact_tuples_inserted(t) + pg_stat_get_xact_tuples_updated(t) from to_regclass('core.watches') as t
$$;
-- In p_call, $1 is the walker and $2 the walk.
create function pg_temp.writes(p_call text, p_versions integer default 1) returns text language plpgsql as $$
declare
    v_before constant bigint := pg_temp.versions();
begin
    execute 'select ' || p_call using tests.walker(), tests.this_walk();
    return is((pg_temp.versions() - v_before, w.last_seq)::text, (p_versions, max(e.seq))::text, p_call)
    from core.watches as w inner join core.journey_events as e using (journey_id)
    where w.journey_id = tests.this_walk()
    group by w.last_seq;
end
$$;
create function pg_temp.token() returns text language sql as $$
select split_part(core.make_check_in_link(w, now() + interval '1 hour'), '#', 2)
from core.watches as w where w.journey_id = tests.this_walk()
$$;
-- The route is too long to be stored in the row.
create function pg_temp.route() returns text language sql as $$
select st_asgeojson(st_makeline(tests.town_point(n, 20 * sin(n)) order by n)) from generate_series(0, 2000) as n
$$;
create function pg_temp.toasted() returns bigint language sql as $$
select pg_stat_get_xact_tuples_inserted(reltoastrelid) from pg_class where oid = 'core.watches'::regclass
$$;

select pg_temp.writes('tests.set_off(2000, null, 10)');
select pg_temp.writes('tests.sweep(11)');
select pg_temp.writes('core.extend_watch($1, $2, tests.at(20), tests.at(12))');
select pg_temp.writes('core.replace_route($1, $2, pg_temp.route(), null, tests.at(13))');
create temporary table toasted as select pg_temp.toasted() as chunks;
select tests.sweep(21);
select pg_temp.writes('core.check_in($1, $2, tests.at(22))');
select pg_temp.writes($$core.set_walk_note($1, $2, 'A red taxi', tests.at(22))$$);
select pg_temp.writes('core.continue_walk($1, $2, $2, tests.at(22))');
select pg_temp.writes('core.set_ride($1, $2, tests.at(30), tests.at(23))');
select pg_temp.writes($$core.pass_on_text(
    json_populate_record(null::core.questions, json_build_object('user_id', $1, 'journey_id', $2)),
    'unclear', 'He follows me', tests.at(24)
)$$);
select pg_temp.writes($$core.share_journey($1, $2, '1 hour', 'exact')$$, 0);
select pg_temp.writes($$core.add_geofence($1, $2, $2, 'risk', null, null, null, null, null, 0.5)$$, 0);
select pg_temp.writes('core.remove_geofence($1, $2, $2)');
select pg_temp.writes('core.check_in_by_link(pg_temp.token())');
select pg_temp.writes($$core.check_in_by_link(pg_temp.token(), 'more_time')$$);
select pg_temp.writes('core.end_journey($1, $2, null, true)');
select is(pg_temp.toasted(), chunks, 'an unchanged route is not stored again') from toasted;

select tests.set_off(300);
select tests.send(4, 300);
select tests.sweep(4, 15);
select pg_temp.writes('core.check_in($1, $2, tests.at(16))');
select is(tests.state(), 'ended arrived', 'that check-in was an arrival');

select tests.set_off(300);
select pg_temp.writes($$core.check_in_by_link(pg_temp.token(), 'home')$$);

select set_eq(
    $$select a.attname::text from pg_attribute as a, pg_proc as p
      where a.attrelid = 'core.watches'::regclass and a.attnum > 0 and not a.attisdropped
          and p.oid = to_regproc('core.store_watch') and p.prosrc !~ format('(?n) %1$s = .*p_watch\.%1$s\M', a.attname)$$,
    '{journey_id,user_id,created_at}'::text[], 'core.store_watch forgets no column that can change'
);
