create or replace function api.update_contact(
    contact_id uuid,
    name text default null,
    channel text default null,
    address text default null,
    from_name text default null,
    language text default null,
    code text default null
) returns json
language sql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
select core.update_contact(core.require_user(), contact_id, name, channel, address, from_name, language, code)
$$;

comment on function api.update_contact(uuid, text, text, text, text, text, text) is
'Change an emergency contact. Omitted fields stay unchanged. A new address gets no alerts until its owner has agreed. If you have a cancel code and an alert is open, pass the cancel code in the argument `code`. Otherwise the change does not apply to that alert, which keeps its previous contacts until it ends.';
alter function api.update_contact(uuid, text, text, text, text, text, text) owner to saferoute_api;
grant execute on function api.update_contact(uuid, text, text, text, text, text, text) to authenticated;
