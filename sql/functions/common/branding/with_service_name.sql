create or replace function core.with_service_name(p_text text, p_name text) returns text
language sql immutable parallel safe security invoker
as $$
select case
    -- An operator may have written "Safe Route Oxford" into a template, which must not become "... Oxford Oxford".
    when strpos(p_name, 'Safe Route') > 0 and strpos(p_text, p_name) > 0 then p_text
    -- German joins the words of a compound, as in "Safe-Route-Code".
    else replace(replace(p_text, 'Safe-Route', replace(p_name, ' ', '-')), 'Safe Route', p_name)
end
$$;

comment on function core.with_service_name(text, text) is
'Replaces "Safe Route" by p_name in one of our texts. Call it before people''s names and words are inserted. The '
'function sets no search_path, so that PostgreSQL can inline it.';
grant execute on function core.with_service_name(text, text) to saferoute_api, saferoute_auth, saferoute_tasks;
