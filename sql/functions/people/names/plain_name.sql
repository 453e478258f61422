create or replace function core.plain_name(p_name text) returns text
language sql immutable parallel safe security invoker
as $$
select regexp_replace(p_name, '[\u061c\u200e\u200f\u202a-\u202e\u2066-\u2069]', '', 'g')
$$;
comment on function core.plain_name(text) is
'Removes Unicode direction controls from a name, because they could reverse the text that follows it. It is also applied on display, for names that were stored with them. The function sets no search_path, so that PostgreSQL can inline it.';
grant execute on function core.plain_name(text) to saferoute_api, saferoute_tasks;
