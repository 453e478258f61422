create or replace function core.names_source(p_name text, p_source text) returns boolean
language sql immutable parallel safe security invoker
-- This function is not STRICT and sets no search_path, because either would prevent inlining.
as $$
select p_source = p_name or right(p_source, length(p_name) + 1) = '/' || p_name
$$;

comment on function core.names_source(text, text) is
'Returns whether a name from core.partial_sources refers to the source p_source. The name may be the full source name, or only the part after the slash: british-transport matches data.police.uk/british-transport.';
grant execute on function core.names_source(text, text) to saferoute_api, saferoute_live, saferoute_tasks;
