create or replace function core.streets_named(p_city_ids integer[], p_names text[]) returns bigint[]
language plpgsql stable strict parallel safe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_names constant text[] := array(select distinct lower(btrim(n)) from unnest(p_names) as n);
    v_edge_ids bigint[];
    v_found text[];
begin
    select array_agg(e.edge_id), array_agg(distinct lower(btrim(s.name)))
    into v_edge_ids, v_found
    from core.road_edges as e
    cross join lateral core.street_name(e.name, e.highway) as s (name)
    where e.city_id = any(p_city_ids) and lower(btrim(s.name)) in (select unnest(v_names));
    if cardinality(v_found) is distinct from cardinality(v_names) then
        perform core.fail(
            'SR170', (select min(n) from unnest(p_names) as n where lower(btrim(n)) <> all(coalesce(v_found, '{}'))));
    end if;
    return v_edge_ids;
end
$$;

comment on function core.streets_named(integer[], text[]) is
'The edges of all streets with these names, as the steps of a walk have them, whatever the case and the spaces around them; SR170 if there is none of a name.';
revoke all on function core.streets_named(integer[], text[]) from public;
grant execute on function core.streets_named(integer[], text[]) to saferoute_api;
