create or replace function core.match_edition(p_load core.crime_loads) returns text
language sql volatile strict security invoker
set search_path = core, public, pg_temp
-- Force hash joins, because the statistics lack the imported rows.
set enable_nestloop = 'off'
set enable_mergejoin = 'off'
set work_mem = '64MB'
as $$
with recursive missing as (
    select * from core.crime_candidates
    where action in ('removed', 'nearby') and reason is null
        and (core.has_digest_id(source_id) or not p_load.columns ? 'id')
        and exists (select from core.crime_candidates as n where n.action = 'loaded')
),

-- A crime's side is -1 if it is only stored, 1 if it is only in the file, and otherwise 0.
crimes as (
    select
        *, timezone(p_load.time_zone, occurred_at) as at, time_precision as unit, lower(published_category) as name,
        since + ('1 ' || replace(time_precision, 'exact', 'second'))::interval as until
    from (
        select d.*, -1 as side, c.published_at as since
        from core.crimes_in_cells(array(select stood_in from missing), array(select stood_at from missing)) as d
        inner join missing as c using (source, source_id)
        union all
        select
            source, source_id, occurred_at, cell, time_precision, category, published_category, geom,
            (action = 'loaded')::integer, published_at
        from core.crime_candidates
        where action in ('loaded', 'replaced', 'unchanged') and exists (select from missing)
    ) as u
),

-- Each pass pairs the crimes of a time, square and perhaps kind, if both sides have equally many.
-- Unrelated crimes seldom do, however dense they are. Only passes 1 to 5 are sure enough for a few rows.
passes as (
    select
        source, source_id, side, at, unit, category, name, geom, c.since < p.until and c.until > p.since as is_inside,
        0 as pass, true as by_kind, false as is_retimed, side = 0 as is_paired
    from crimes as c inner join (
        select
            source, greatest(min(since) filter (where side < 1), min(since) filter (where side > -1)) as since,
            least(max(until) filter (where side < 1), max(until) filter (where side > -1)) as until
        from crimes group by source
    ) as p using (source)
    where c.since < p.until + '1 day' and c.until + '1 day' > p.since
    union all
    select
        source, source_id, side, at, unit, category, name, geom, is_inside, pass + 1, k.by_kind,
        min(at) over alike < max(at) over alike,
        sum(side) over alike = 0 and (span <> 'minute' or every(unit = 'exact') over alike)
    from passes, lateral (
        select
            ('{minute,minute,minute,minute,day,minute,day,day,day,day,year,year}'::text[])[pass + 1] as span,
            ('{10,53,37,79,1,999,10,23,1,10,10,10}'::float8[])[pass + 1] / 1e4 as degrees,
            pass + 1 not in (3, 4, 9, 10, 12) as by_kind
    ) as k
    where not is_paired and pass < 12
    window alike as (
        partition by
            round(st_x(geom) / degrees), round(st_y(geom) / degrees), date_trunc(span, at), source,
            case when k.by_kind then category end
    )
),

sides as (
    select
        source, -side as side, st_convexhull(st_collect(geom)) as area, array_agg(distinct category) as kinds,
        array_agg(distinct name) as names, array_agg(distinct case when unit <> 'month' then at::date end) as days,
        array_agg(distinct case when unit = 'exact' then date_part('hour', at) end) as hours
    from passes where pass = 1 and is_inside group by source, side
),

-- Compare each crime with the other side. An unknown day or hour fits any.
compared as (
    select
        p.*, is_paired and side < 1 as is_found, is_near,
        is_near and (name = any(names) or category = any(kinds) and kinds[2] is not null) as is_alike,
        unit = 'month' or at::date = any(days) and (unit = 'day' or date_part('hour', at) = any(hours)) as is_timely
    from passes as p left join sides using (source, side), st_dwithin(area, geom, 0.001) as is_near
    where is_paired or pass = 12
),

counts as (
    select
        source, count(*) filter (where side < 1) as stored, count(*) filter (where side > -1) as offered,
        count(*) filter (where side = 0) as repeated, count(*) filter (where is_found) as found,
        count(*) filter (where is_found and by_kind) as of_kind, count(*) filter (where is_found and pass <= 5) as sure,
        count(*) filter (where is_found and is_retimed) as retimed,
        count(*) filter (where is_alike and side < 0) as old, count(*) filter (where is_alike and side > 0) as new,
        count(*) filter (where is_alike and is_timely is not false) as timely
    from compared where is_inside group by source
),

-- Unrelated files do not have the same uneven numbers on nearly every day.
twins as (
    select source from (
        select source, count(*) as crimes, sum(side) = 0 as is_equal, avg(is_near::integer) as near
        from compared where is_inside and side <> 0 group by source, at::date
    ) as d
    group by source
    having sum(crimes * is_equal::integer) >= 0.8 * sum(crimes) and count(distinct crimes) > 2 and avg(near) > 0.5
),

verdicts as (
    select
        *, found >= 0.8 * fewer and 5 * of_kind > found
        and (found >= least(50, 0.8 * greatest(stored, offered)) or sure >= least(10, 0.8 * stored)) as is_edition
    from counts, least(stored, offered) as fewer
),

-- A month or name that the file mostly lacks is another file's.
shares as (
    select *, least(
        avg(is_paired::integer) over (partition by source, date_trunc('month', at)),
        avg(is_paired::integer) over (partition by source, name)
    ) as share
    from compared where side < 1
),

rewritten as (
    update core.crime_candidates as c set action = 'removed', reason = 'rewritten'
    from shares as s inner join verdicts using (source)
    where (c.source, c.source_id) = (s.source, s.source_id) and action in ('removed', 'nearby')
    and is_edition and (pass <= 2 or 2 * share * stored >= found) and case
        when pass <= 5 then true
        when not is_inside then is_paired and 2 * retimed > found
        when not is_near then false
        when is_paired then found >= 0.8 * stored or 20 * (found - sure) > repeated
        else found >= 0.8 * stored and offered - stored between 0 and (stored - found) / 4 + 2
    end
)

select min(format(
    'The file has %s crimes for days on which %s has %s, and %s match. It may be a new edition or further crimes, so '
    || 'nothing was changed. To add them, give another --source. To replace the stored ones, run '
    || '`saferoute cities remove-source CITY SOURCE`, and import each file that still counts',
    offered, source, stored, of_kind
))
from verdicts
where not is_edition and (
    source in (table twins) or found - repeated >= 10 and greatest(least(sure, of_kind) / 0.4, found / 0.8) >= fewer
    or 2 * least(old, new) >= greatest(14, fewer - repeated) and 4 * timely >= old + new
    and (new between 0.8 * old and 1.5 * old or fewer >= 0.8 * greatest(stored, offered))
)
$$;

comment on function core.match_edition(core.crime_loads) is
'Marks stored crimes without ids as rewritten if the file is a new edition of them: in the period that both cover, '
'80 % of the smaller side can be paired. Returns the question to ask if that is in doubt.';
