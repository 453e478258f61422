create or replace function core.provisional_period() returns interval
language sql immutable parallel safe security invoker
as $$
select interval '1 hour'
$$;

comment on function core.provisional_period() is
'Returns how long a contact''s all-clear stays provisional. The function sets no search_path, so that PostgreSQL can '
'inline it.';
grant execute on function core.provisional_period() to saferoute_api, saferoute_tasks;
