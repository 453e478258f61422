create or replace function core.city_data_period(p_city_id integer) returns tstzrange
-- This is PL/pgSQL so that the query plan is cached. An SQL function would be planned again for every walk.
language plpgsql stable strict parallel safe security invoker
set search_path = core, public, pg_temp
as $$
begin
    return (select range_merge(range_agg(c.covered_period)) from core.risk_coverage as c where c.city_id = p_city_id);
end
$$;

comment on function core.city_data_period(integer) is
'Returns the period from the start to the end of a city''s crime data, including any unpublished months in between. Null if no source covers its streets.';
grant execute on function core.city_data_period(integer) to saferoute_api, saferoute_tasks;
