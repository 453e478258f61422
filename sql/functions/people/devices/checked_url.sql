create or replace function core.checked_url(p_url text, p_is_webhook boolean) returns text
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_host text := lower(substring(p_url from '^https?://(\[[0-9a-fA-F:.]+\]|[^/:?#@\s]+)(:[0-9]{1,5})?([/?][^#\s]*)?$'));
begin
    if p_is_webhook and (select s.allows_local_webhooks from core.site as s) and v_host is not null then
        return p_url;
    end if;
    -- The host must be a domain name with a dot, not an IP address. The worker checks the resolved IP address when it
    -- sends a message.
    if length(p_url) <= 2000 and p_url like 'https://%' and v_host ~ '^([a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?\.)+[a-z][a-z0-9-]{0,61}[a-z0-9]$'
        and v_host !~ '(^|\.)(localhost|local|internal|localdomain|home\.arpa)$'
    then
        return p_url;
    end if;
    perform core.fail('SR098');
end
$$;

comment on function core.checked_url(text, boolean) is
'Returns p_url if it is an address on the public internet to which messages can be sent. Raises SR098 if it is not https, contains credentials, uses an IP address or names a local host.';
grant execute on function core.checked_url(text, boolean) to saferoute_api;
