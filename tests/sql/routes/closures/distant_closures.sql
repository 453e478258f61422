-- Calls read only the closures near them, however many the city has.
select plan(6);

select tests.add_streets();
insert into core.road_closures (city_id, edge_id, month, closed)
select
    c.city_id,
    c.city_id * 1000000000::bigint + n,
    6,
    '{[0,10080)}'
from core.cities as c, generate_series(100001, 105000) as n;
analyze core.road_closures;

create function pg_temp.closures_read(p_call text) returns bigint
language plpgsql volatile
as $$
declare
    v_reads constant text := 'select seq_tup_read + idx_tup_fetch from pg_stat_xact_user_tables where relname = ''road_closures''';
    v_before bigint;
    v_after bigint;
begin
    execute v_reads into v_before;
    execute format('select %s from core.cities as c, tests.town_point(0, 0) as f, tests.town_point(200, 0) as t', p_call);
    execute v_reads into v_after;
    return v_after - v_before;
end
$$;
select cmp_ok(pg_temp.closures_read(c.call), '<', 100::bigint, split_part(c.call, '(', 1) || ' reads no distant closures')
from (
    values
    ($$api.reachable_safely(st_x(f), st_y(f), at => '2020-06-01 12:00+01')$$),
    ($$api.safest_departure(st_x(f), st_y(f), st_x(t), st_y(t), '2020-06-01 12:00+01', 2)$$),
    ($$core.passes_closed(c, st_transform(st_makeline(f, t), c.utm_srid), st_transform(st_makeline(f, f), c.utm_srid), '2020-06-01 12:00+01')$$)
) as c (call);

create function pg_temp.is_high_street_safe() returns boolean
language sql stable
as $$
select exists (
    select from core.safe_links(l.city_id, box(l.source_at + '(500,500)', l.source_at - '(500,500)'), '2020-06-01 12:00+01', 5, false) as s
    where s.edge_id = l.edge_id)
from core.road_links as l where l.edge_id % 1000000000 = 1
$$;
select ok(pg_temp.is_high_street_safe(), 'an open street is safe');
update core.road_closures set edge_id = edge_id - 100000
where edge_id % 1000000000 = 100001;
select ok(not pg_temp.is_high_street_safe(), 'a closed street is not');
update core.road_closures as c set edge_id = null, vertex_id = l.target
from core.road_links as l
where l.edge_id = c.edge_id;
select ok(not pg_temp.is_high_street_safe(), 'a street that ends at a closed gate is not');
