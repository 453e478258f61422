create or replace function ops.is_link_token(p_token text) returns boolean
language plpgsql stable parallel safe security definer
set search_path = core, public, pg_temp
as $$
declare
    v_digest constant bytea := sha256(convert_to(p_token, 'UTF8'));
begin
    return exists (select from core.alert_links as l where l.digest = v_digest)
        or exists (select from core.check_in_links as l where l.digest = v_digest)
        or exists (select from core.contact_links as l where l.digest = v_digest)
        or exists (select from core.journey_shares as l where l.digest = v_digest)
        or exists (select from core.access_notices as l where l.digest = v_digest);
end
$$;

comment on function ops.is_link_token(text) is
'Returns whether a text is the token of a private link. It is SECURITY DEFINER because the link may be anybody''s.';
grant execute on function ops.is_link_token(text) to saferoute_api, saferoute_tasks;
