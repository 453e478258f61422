create or replace function core.follow_last_year(p_city_id integer) returns void
language plpgsql volatile security invoker
set search_path = core, public, pg_temp
-- Fix the time zone, so that subtracting a year gives the same result in every session.
set timezone = 'UTC'
as $$
declare
    v_until constant timestamptz := upper(core.city_data_period(p_city_id));
    v_year constant tstzrange := case when v_until is null then 'empty' else tstzrange(v_until - interval '1 year', v_until, '[]') end;
begin
    update core.city_risk as r set last_year = v_year where r.city_id = p_city_id and r.last_year is distinct from v_year;
    if found then
        delete from core.recent_crimes as r where r.city_id = p_city_id;
        perform core.count_recent_crimes(p_city_id, null);
    end if;
end
$$;

comment on function core.follow_last_year(integer) is
'Keep core.recent_crimes on the last year of a city''s crime data. The city''s rows are rebuilt if the end date of its data has changed, or if its risk sums were rebuilt. Changes still pending in core.crime_changes are left out.';
