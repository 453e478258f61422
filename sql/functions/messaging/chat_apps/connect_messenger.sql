create or replace function core.connect_messenger(p_token text, p_channel text) returns json
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_contact constant core.contacts := core.contact_of_link(p_token);
    v_secret constant text := core.random_token();
    v_kind text;
begin
    perform core.lock_walker(v_contact.user_id);
    select k.address_kind into v_kind from core.channels as k where k.channel = p_channel and k.connect_url is not null;
    if not found then
        perform core.fail('SR018', 'channel must be one of the invitation''s messengers');
    elsif core.linked_contact_id() is null then
        perform core.fail('SR054');
    elsif v_contact.state <> 'accepted' then
        perform core.fail('SR018', 'Accept the invitation before you connect a messenger.');
    end if;
    -- Keep an existing topic, because the contact's app is subscribed to it.
    insert into core.contact_messengers (contact_id, contact_address, channel, user_id, language, secret, address)
    values (
        v_contact.contact_id, v_contact.address, p_channel, v_contact.user_id, v_contact.language, v_secret,
        case v_kind when 'topic' then v_secret end
    )
    on conflict do nothing;
    if found and v_kind = 'topic' then
        -- The message has no user, so that the walker's export does not contain the topic.
        perform core.enqueue_message(null, p_channel, v_secret, 'messenger_connected', v_contact.language, '{}');
    end if;
    return core.invitation_summary(v_contact);
end
$$;

comment on function core.connect_messenger(text, text) is
'Gives the contact of a link a topic, or the code that starts a chat, and returns the invitation. A new topic gets a first message, so that the contact sees that it works. Calling it again changes nothing.';
grant execute on function core.connect_messenger(text, text) to saferoute_api;
