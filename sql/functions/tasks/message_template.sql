create or replace function tasks.message_template(p_template text, p_channel text, p_language text) returns json
language sql stable parallel safe security definer
set search_path = core, public, pg_temp
as $$
select json_build_object(
    'subject', core.with_service_name(t.found ->> 'subject', s.name),
    'body', core.with_service_name(t.found ->> 'body', s.name)
)
from core.message_template(p_template, p_channel, p_language) as t (found)
cross join core.service_name() as s (name)
where t.found is not null
$$;

comment on function tasks.message_template(text, text, text) is
'Returns a message template as {subject, body}, falling back to English. Returns null if there is no such template.';
alter function tasks.message_template(text, text, text) owner to saferoute_tasks;
grant execute on function tasks.message_template(text, text, text) to worker, authenticator;
