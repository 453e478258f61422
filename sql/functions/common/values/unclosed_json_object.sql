create or replace function core.unclosed_json_object(p_object json) returns text
language sql stable parallel safe security invoker
as $$
select left(p_object::text, -1)
$$;

comment on function core.unclosed_json_object(json) is
'Returns the text of a JSON object without its closing brace, so that members can be appended without parsing them. The function sets no search_path, so that PostgreSQL can inline it.';
grant execute on function core.unclosed_json_object(json) to saferoute_api;
