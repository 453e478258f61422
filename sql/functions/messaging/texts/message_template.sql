create or replace function core.message_template(p_template text, p_channel text, p_language text) returns json
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
-- This is PL/pgSQL so that the query plan is cached. It runs for every message of an alert.
begin
    return (
        select json_build_object('subject', coalesce(t.subject, ''), 'body', t.body)
        from core.message_templates as t
        where t.template = message_template.p_template
            and t.channel = (select k.texts_of from core.channels as k where k.channel = message_template.p_channel)
            and t.language in (message_template.p_language, 'en')
        order by t.language = 'en'
        limit 1
    );
end
$$;

comment on function core.message_template(text, text, text) is
'Returns a message template as {subject, body}, falling back to English. Returns null if there is no such template.';
grant execute on function core.message_template(text, text, text) to saferoute_api, saferoute_auth, saferoute_tasks;
