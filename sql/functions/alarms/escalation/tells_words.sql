create or replace function core.tells_words(p_kind text) returns boolean
language sql immutable parallel safe security invoker
as $$
select p_kind in ('contact_wrote', 'wrote_after_end')
$$;

comment on function core.tells_words(text) is
'Returns whether a kind of delivery is a result of core.unheard_words. The function sets no search_path, so that '
'PostgreSQL can inline it.';
grant execute on function core.tells_words(text) to saferoute_api, saferoute_tasks;
