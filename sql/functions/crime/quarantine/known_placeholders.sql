create or replace function core.known_placeholders(p_load core.crime_loads) returns jsonb
language sql stable strict parallel safe security invoker
set search_path = core, public, pg_temp
as $$
select coalesce(jsonb_agg(p.placeholder), '[]')
from (
    select l.header, f.placeholders
    from core.crime_loads as l
    inner join core.crime_files as f on l.city_id = f.city_id and l.file_digest = f.file_digest
    where l.city_id = p_load.city_id and l.publisher = p_load.publisher and l.file_digest <> p_load.file_digest
    order by f.read_at desc, l.load_id desc
    limit 1
) as e
cross join lateral jsonb_array_elements(e.placeholders) as p (placeholder)
-- A mark refers to a column by its number.
where p.placeholder ? 'lon' or e.header = p_load.header
$$;

comment on function core.known_placeholders(core.crime_loads) is
'Returns the placeholder points and marks of the publisher''s previous file, because a small file has too few rows to '
'show them.';
