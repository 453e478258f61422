create or replace function core.is_city_risk_current(p_city_id integer) returns boolean
language sql stable security invoker
set search_path = core, public, pg_temp
as $$
select exists (
    select
    from core.city_risk as r, core.city_risk_inputs(p_city_id) as i
    where r.city_id = p_city_id
        and r.map_digest = i.map_digest
        -- A new category needs no rebuild, because none of its crimes is in the sums yet.
        and i.categories @> r.categories
        and not coalesce(i.oldest_period > r.oldest_period, false)
        and r.absent_periods = core.absent_periods('core.crime_data')
)
$$;

comment on function core.is_city_risk_current(integer) is
'Returns whether a city''s risk sums are still valid: the map and the category weights are unchanged, and no month was dropped, retired or restored. If not, core.rebuild_city_risk must run.';
