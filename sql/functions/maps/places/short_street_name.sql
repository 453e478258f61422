create or replace function core.short_street_name(p_name text) returns text
language sql immutable parallel safe security invoker
as $$
select left(regexp_replace(regexp_replace(p_name, ' ([NS])(?:orth|outh)west$', ' \1W'), ' ([NS])(?:orth|outh)east$', ' \1E'), 60)
$$;

comment on function core.short_street_name(text) is
'Returns a street name for a message: at most 60 characters, with an American quadrant abbreviated as people write it. The function sets no search_path, so that PostgreSQL can inline it.';
grant execute on function core.short_street_name(text) to saferoute_api, saferoute_tasks;
