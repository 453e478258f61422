create or replace function core.publish_crimes(
    p_place geometry default null, p_times tstzmultirange default null, p_is_anew boolean default false
) returns void
language plpgsql volatile security invoker
set search_path = core, public, pg_temp
set plan_cache_mode = 'force_custom_plan'
set enable_nestloop = 'on' -- core.write_crimes turns it off.
set jit = 'off'
set work_mem = '32MB'
as $$
declare
    v_changed tstzmultirange;
    v_city core.cities;
    v_days tsmultirange;
begin
    if isempty(p_times) and isempty(core.changed_crime_periods()) then
        return;
    end if;
    -- Without this lock, a running import could publish its crimes by a rule that has just been replaced.
    perform pg_advisory_xact_lock(hashtext('saferoute import'));
    if p_is_anew then
        truncate core.published_crimes, core.published_periods;
    end if;
    v_changed := core.changed_crime_periods();
    if not isempty(v_changed) then
        delete from core.published_periods as p where v_changed @> p.lower_bound;
        insert into core.published_periods (lower_bound, upper_bound, period)
        select p.lower_bound, p.upper_bound, p.period from core.periods('core.crime_data') as p
        where v_changed @> p.lower_bound;
    end if;
    if p_times is null then
        delete from core.published_crimes as p
        where (p_place is null or p.geom && p_place) and (
            p.city_id not in (select c.city_id from core.cities as c)
            or p.period_start not in (select k.lower_bound from core.published_periods as k)
        );
        -- The margin includes the rows that were published in a city's former time zone.
        select coalesce(range_agg(tstzrange(p.lower_bound - interval '48 h', p.upper_bound + interval '48 h')), '{}')
        into p_times from core.published_periods as p;
    end if;

    for v_city in select c.* from core.cities as c order by c.city_id loop
        for v_days in
            select core.days_to_publish(
                v_changed + case when not core.public_reach(v_city) && p_place then '{}' else p_times end,
                v_city.time_zone
            )
        loop
            with wanted as materialized (select w.* from core.crimes_to_publish(v_city, v_days) as w),

            stored as (
                select p.* from core.published_crimes as p
                where p.local_time >= lower(v_days) and p.local_time < upper(v_days) and v_days @> p.local_time
                    and p.city_id = v_city.city_id
            ),

            differing as materialized (
                select coalesce(w.local_time, s.local_time) as local_time
                from wanted as w full join stored as s on w.local_time = s.local_time and w.nth = s.nth
                where (w.occurred_at, w.period_start, w.geom, v_city.name, w.category, w.time_precision)
                    is distinct from (s.occurred_at, s.period_start, s.geom, s.city, s.category, s.time_precision)
            ),

            -- Any change also rewrites the crimes of these days that have no exact time. Otherwise their place in the
            -- table would tell with which daily import they came.
            outdated as materialized (
                select d.local_time from differing as d
                union all
                select w.local_time from wanted as w
                where w.time_precision <> 'exact' and exists (select 1 from differing)
            ),

            removed as (
                delete from core.published_crimes as p
                where p.local_time >= lower(v_days) and p.local_time < upper(v_days) and p.city_id = v_city.city_id
                    -- IS TRUE makes this a hash lookup. A join could take quadratic time without statistics.
                    and (p.local_time in (select o.local_time from outdated as o)) is true
                returning 1
            )

            insert into core.published_crimes (
                occurred_at, local_time, period_start, month, city_id, nth, geom, city, category, time_precision
            )
            select
                w.occurred_at, w.local_time, w.period_start, date_trunc('month', lower(v_days))::date as month,
                v_city.city_id, w.nth, w.geom, v_city.name, w.category, w.time_precision
            from wanted as w
            where (w.local_time in (select o.local_time from outdated as o)) is true
                and (select count(*) from removed) >= 0 -- This makes the deletion run first.
            -- Only shown values decide the order, and neighbouring crimes share a page.
            order by w.geom, w.local_time, w.nth;
        end loop;
    end loop;
    if p_is_anew then
        analyze core.published_crimes;
    end if;
end
$$;

comment on function core.publish_crimes(geometry, tstzmultirange, boolean) is
'Makes core.published_crimes agree with the stored crimes and core.crime_precision, in the cities at p_place '
'(EPSG:4326) and at p_times. Null means all of them. Partitions that have come or gone are always included. Days '
'without a difference are not written. p_is_anew replaces the table''s files and statistics, so that no trace of the '
'old rows is left; analysts'' queries wait meanwhile.';
