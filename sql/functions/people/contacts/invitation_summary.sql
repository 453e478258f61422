create or replace function core.invitation_summary(p_contact core.contacts) returns json
language sql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
select json_build_object(
    'from_name', core.plain_name(p_contact.from_name),
    'state', p_contact.state,
    'is_asked_again', coalesce(p_contact.state = 'accepted' and p_contact.times_asked > 0, false),
    'language', p_contact.language,
    'statement', replace(
        core.with_service_name(w.statement, core.service_name()), '{from_name}', core.plain_name(p_contact.from_name)
    ),
    'messengers', core.messengers_of(p_contact),
    'wording_version', w.version,
    'text_start_to', substring(p_contact.blocked_by from '^\+?[0-9]+$')
)
from core.consent_wordings as w
where w.language = p_contact.language
order by w.version desc
limit 1
$$;

comment on function core.invitation_summary(core.contacts) is
'Returns an invitation as the contact sees it, with the sender, the consent statement and the answer so far. If the contact has blocked our SMS, text_start_to is the number to which they must send START, and otherwise null. The contact''s address and the name under which the walker saved the contact are omitted, because the invitation link may be forwarded to other people.';
grant execute on function core.invitation_summary(core.contacts) to saferoute_api;
