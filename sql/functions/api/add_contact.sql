create or replace function api.add_contact(
    contact_id uuid,
    name text,
    channel text,
    address text,
    from_name text,
    priority integer default null,
    language text default 'en',
    code text default null
) returns json
language sql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
select core.add_contact(core.require_user(), contact_id, name, channel, address, from_name, priority, language, code)
$$;

comment on function api.add_contact(uuid, text, text, text, text, integer, text, text) is
'Add an emergency contact and ask them for consent. The app generates contact_id (UUIDv7). The contact gets a message with a link and a code, by the given channel (sms or email). from_name is your name as the contact sees it. Priority 1 is alerted first, and a contact without a priority comes last. Repeating the call sends nothing. If you have a cancel code and an alert is open, pass the cancel code in the argument `code`. Otherwise the change does not apply to that alert, which keeps its previous contacts until it ends.';
alter function api.add_contact(uuid, text, text, text, text, integer, text, text) owner to saferoute_api;
grant execute on function api.add_contact(uuid, text, text, text, text, integer, text, text) to authenticated;
