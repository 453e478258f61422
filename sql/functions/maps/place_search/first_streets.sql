create or replace function core.first_streets(p_words tsquery, p_city_id integer, p_near geometry)
returns setof core.named_streets
language plpgsql stable parallel safe security invoker rows 20
set search_path = core, public, pg_temp
set enable_seqscan = 'off'
set jit = 'off'
as $$
declare
    v_wanted constant integer := 20;
    v_many constant integer := 300;
    v_found core.named_streets[];
begin
    select coalesce(array_agg(s.street), '{}') into v_found
    from (
        select n as street from core.named_streets as n
        where n.words @@ p_words and (p_city_id is null or n.city_id = p_city_id)
        limit v_many -- noqa: AM09
    ) as s;
    -- The planner cannot tell how common a prefix is. If it is common, read the streets in the wanted order until there
    -- are enough. "is true" keeps those queries from using the index of words.
    if cardinality(v_found) < v_many then
        return query select * from unnest(v_found);
    elsif p_near is null then
        return query
        select * from core.named_streets as n
        where (n.words @@ p_words and (p_city_id is null or n.city_id = p_city_id)) is true
        order by n.length_m desc, n.name asc, n.number asc
        limit v_wanted;
    else
        return query
        select * from core.named_streets as n
        where (n.words @@ p_words and (p_city_id is null or n.city_id = p_city_id)) is true
        order by n.place::geography <-> p_near::geography
        limit v_wanted;
    end if;
end
$$;

comment on function core.first_streets(tsquery, integer, geometry) is
'Returns streets that have these words, from all cities if p_city_id is null. They include the 20 nearest to p_near '
'(EPSG:4326) or, if that is null, the 20 longest.';
grant execute on function core.first_streets(tsquery, integer, geometry) to saferoute_api;
