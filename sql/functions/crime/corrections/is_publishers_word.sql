create or replace function core.is_publishers_word(p_row core.crime_candidates) returns boolean
language sql immutable parallel safe security invoker
as $$
select p_row.action in ('loaded', 'replaced', 'unchanged') or p_row.reason in ('no crime', 'position', 'pile')
    -- Publishers write 0, 0 or -1, -1 for a hidden position.
    or (p_row.reason = 'outside' and abs(public.st_x(p_row.geom)) <= 1 and abs(public.st_y(p_row.geom)) <= 1)
$$;

comment on function core.is_publishers_word(core.crime_candidates) is
'Returns whether an imported row can supersede a stored crime. A row that declares it no crime or hides its position '
'does, and a damaged row does not. The function sets no search_path, so that PostgreSQL can inline it.';
