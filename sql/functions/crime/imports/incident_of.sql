create or replace function core.incident_of(p_row core.crime_candidates) returns text
language sql stable parallel safe security invoker
as $$
select case
    -- Crimes that have only a month, or no id of the publisher, may look alike by chance.
    when p_row.time_precision <> 'month' and not core.has_digest_id(p_row.source_id) then concat_ws(
        ' ', rtrim(p_row.source_id, '0123456789'), date_part('epoch', p_row.occurred_at), public.st_x(p_row.geom), public.st_y(p_row.geom),
        p_row.published_category
    )
    else p_row.line_number::text
end
$$;

comment on function core.incident_of(core.crime_candidates) is
'Returns a key that is equal for the rows of a source that have the same id, time, place and kind of crime. The function sets no search_path, so that PostgreSQL can inline it.';
