create or replace function core.follow_last_year(p_city_id integer) returns void
language plpgsql volatile security invoker
set search_path = core, public, pg_temp
-- Fix the time zone, so that subtracting a year gives the same result in every session.
set timezone = 'UTC'
as $$
declare
    v_until constant timestamptz := upper(core.city_data_period(p_city_id));
    v_year constant tstzrange := case when v_until is null then 'empty' else tstzrange(v_until - interval '1 year', v_until, '[]') end;
    v_counted constant tstzrange := (select r.last_year from core.city_risk as r where r.city_id = p_city_id);
begin
    update core.city_risk as r set last_year = v_year where r.city_id = p_city_id and r.last_year is distinct from v_year;
    if not found then
        return;
    elsif v_counted && v_year then
        perform core.count_recent_crimes(p_city_id, null, p.period, -1) from unnest(multirange(v_counted) - multirange(v_year)) as p (period);
        perform core.count_recent_crimes(p_city_id, null, p.period, 1) from unnest(multirange(v_year) - multirange(v_counted)) as p (period);
    else
        delete from core.recent_crimes as r where r.city_id = p_city_id;
        perform core.count_recent_crimes(p_city_id, null, v_year, 1);
    end if;
end
$$;

comment on function core.follow_last_year(integer) is
'Keep core.recent_crimes on the last year of a city''s crime data. If the end date of its data has moved, only the days that enter or leave the year are counted. After a rebuild of its risk sums, the whole year is. Changes still pending in core.crime_changes are left out.';
