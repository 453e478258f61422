create or replace function core.make_alert_link(p_delivery core.alert_deliveries) returns text
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_token text := core.random_token();
begin
    if p_delivery.contact_id is null then
        return null;
    end if;
    insert into core.alert_links (digest, alert_id, contact_id, user_id, delivery_id)
    values (
        sha256(convert_to(v_token, 'UTF8')), p_delivery.alert_id, p_delivery.contact_id, p_delivery.user_id,
        p_delivery.delivery_id
    );
    return (select s.public_url from core.site as s) || '/alert#' || v_token;
end
$$;

comment on function core.make_alert_link(core.alert_deliveries) is
'Creates a link with which a delivery''s recipient can see and acknowledge the alert without an account. Returns null if the recipient is not a contact. Only the token''s digest is stored, so every attempt creates a new link.';
grant execute on function core.make_alert_link(core.alert_deliveries) to saferoute_tasks;
