create or replace function core.lines_of_other_places() returns setof bigint
language sql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
select f.line_number
from (
    select
        c.line_number,
        count(*) over (partition by st_x(c.geom), st_y(c.geom)) > count(*) over () / 2 as is_placeholder
    from core.crime_candidates as c
    where c.reason = 'outside' and not core.is_hidden_position(c.geom)
) as f
where not f.is_placeholder
$$;

comment on function core.lines_of_other_places() is
'Returns the lines of the imported file whose crimes really happened far from the city, and so are not missing from '
'its risk. A distant point that has most such rows stands for a hidden position, as the origin of a grid does.';
