create or replace function core.source_readings(p_city_id integer)
returns table (
    source text, header text[], mapping text, is_guessed boolean, time_zone text, ignores_offsets boolean,
    is_day_first boolean, encoding text
)
language sql stable strict parallel safe security invoker
set search_path = core, public, pg_temp
as $$
select
    l.publisher,
    array_remove(l.header, 'category of all rows') as header,
    case when l.options ? 'mapping' then l.options ->> 'mapping' else core.mapping_of_load(l) end as mapping,
    coalesce((l.options ->> 'is_guessed')::boolean, false) as is_guessed,
    case
        when l.options ? 'mapping' then l.options ->> 'time_zone'
        when l.time_zone <> c.time_zone or l.columns ? 'local_time' then l.time_zone
    end as time_zone,
    l.columns ? 'local_time' as ignores_offsets,
    l.is_day_first,
    (
        -- A file that needed no encoding does not make its source forget it.
        select e.options ->> 'encoding' from core.crime_loads as e
        where e.city_id = p_city_id and e.publisher = l.publisher and e.options ->> 'encoding' is not null
        order by e.header = l.header desc, e.load_id desc
        limit 1
    ) as encoding
from core.crime_loads as l
inner join core.cities as c on l.city_id = c.city_id
where l.load_id in (
    select max(o.load_id) from core.crime_loads as o
    where o.city_id = p_city_id and o.publisher is not null
    group by o.publisher, o.header, o.options -> 'mapping'
)
order by l.options -> 'mapping' is null asc, l.load_id desc
$$;

comment on function core.source_readings(integer) is
'Returns each way in which the files of a city''s sources have been read, newest first.';
