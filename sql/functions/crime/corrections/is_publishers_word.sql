create or replace function core.is_publishers_word(p_row core.crime_candidates) returns boolean
language sql immutable parallel safe security invoker
as $$
select p_row.action in ('loaded', 'replaced', 'unchanged') or p_row.reason in ('no crime', 'position', 'pile')
    or (p_row.reason = 'outside' and core.is_hidden_position(p_row.geom))
$$;

comment on function core.is_publishers_word(core.crime_candidates) is
'Returns whether an imported row can supersede a stored crime. A row that declares it no crime or hides its position '
'does, and a damaged row does not. The function sets no search_path, so that PostgreSQL can inline it.';
