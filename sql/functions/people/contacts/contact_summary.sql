create or replace function core.contact_summary(p_contact core.contacts) returns json
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
begin
    return json_build_object(
        'contact_id', p_contact.contact_id,
        'name', core.plain_name(p_contact.name),
        'from_name', core.plain_name(p_contact.from_name),
        'channel', p_contact.channel,
        'address', p_contact.address,
        'language', p_contact.language,
        'priority', p_contact.priority,
        'state', p_contact.state,
        'is_asked_again', coalesce(p_contact.state = 'accepted' and p_contact.times_asked > 0, false),
        'invited_at', p_contact.invited_at,
        'answered_at', p_contact.answered_at,
        'has_provider', core.has_provider(p_contact.channel, p_contact.address),
        'is_undeliverable', exists (
            select from core.failing_addresses as f where f.user_id = p_contact.user_id and f.address = p_contact.address
        ) and not core.is_hiding(p_contact.user_id),
        'texts_blocked', p_contact.blocked_by is not null,
        'text_start_to', substring(p_contact.blocked_by from '^\+?[0-9]+$')
    );
end
$$;

comment on function core.contact_summary(core.contacts) is 'Returns a contact as the walker sees it. has_provider is false if the platform cannot send to the address, and null if that is unknown. texts_blocked means that the contact has blocked our SMS. To lift the block, they must send START to the number text_start_to, which is null if it is unknown.';
grant execute on function core.contact_summary(core.contacts) to saferoute_api;
