create or replace function core.alert_of_link(p_token text) returns core.alert_links
language plpgsql stable parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_link core.alert_links;
begin
    -- The row-level security policies read this setting, so that a caller without an account sees only the alert of
    -- their link.
    perform set_config('request.alert_link', coalesce(encode(sha256(convert_to(p_token, 'UTF8')), 'hex'), ''), true);
    select l.* into v_link
    from core.alert_links as l
    where l.digest = (select core.shown_alert_link()) and l.alert_id = (select core.opened_alert_id())
        and exists (
            select from core.alert_deliveries as d
            where d.delivery_id = l.delivery_id and core.has_consent(d.alert_id, d.contact_id, d.recipient_id, d.address)
        );
    if not found then
        perform core.fail('SR054');
    end if;
    return v_link;
end
$$;

comment on function core.alert_of_link(text) is
'Returns the alert link with this token. It also stores the token''s digest in a transaction-local setting, so that the row-level security policies let the caller read the link''s alert. Raises SR054 if the token is unknown, the link is older than 30 days, or its recipient is no longer an accepted contact (core.has_consent).';
grant execute on function core.alert_of_link(text) to saferoute_api;
