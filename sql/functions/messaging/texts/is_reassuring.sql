create or replace function core.is_reassuring(p_template text) returns boolean
language sql immutable parallel safe security invoker
as $$
select p_template in ('arrived', 'last_seen_at_destination', 'walk_ended')
$$;

comment on function core.is_reassuring(text) is
'Returns whether contacts would take a message with this template for an all-clear. The function sets no search_path, so that PostgreSQL can inline it.';
grant execute on function core.is_reassuring(text) to saferoute_api, saferoute_tasks;
