create or replace function core.our_sms_texts() returns table (body text)
language sql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
with names (name) as (
    select core.service_name()
    union
    select core.gsm_spelling(core.service_name())
)

select core.with_service_name(m.body, n.name)
from core.message_templates as m
cross join names as n
where m.channel = 'sms'
$$;

comment on function core.our_sms_texts() is
'Returns the templates of all SMS under the service''s name, in each spelling that a reply may quote.';
grant execute on function core.our_sms_texts() to saferoute_tasks;
