create or replace function core.check_in_by_link(p_token text) returns json
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_digest bytea := sha256(convert_to(p_token, 'UTF8'));
    v_claims text := coalesce(current_setting('request.jwt.claims', true), '');
    v_link core.check_in_links;
    v_result text;
begin
    -- The row-level security policy on core.check_in_links reads this setting, so that the caller sees only the link
    -- that they presented.
    perform set_config('request.check_in_link', coalesce(encode(v_digest, 'hex'), ''), true);
    select l.* into v_link from core.check_in_links as l where l.digest = v_digest and l.expires_at > clock_timestamp();
    if not found then
        perform core.fail('SR054');
    end if;
    -- Act as the walker for this one step, so that row-level security allows the check-in. The link proves the caller's
    -- identity.
    perform set_config('request.jwt.claims', json_build_object('role', 'authenticated', 'sub', v_link.user_id)::text, true);
    v_result := core.answer_warning(v_link);
    perform set_config('request.jwt.claims', v_claims, true);
    return json_build_object('result', v_result);
end
$$;
comment on function core.check_in_by_link(text) is
'Checks in a walker who has opened the link in a warning message. Raises SR054 if the link is unknown or has expired. The result does not reveal who or where the walker is.';
revoke all on function core.check_in_by_link(text) from public;
grant execute on function core.check_in_by_link(text) to saferoute_api;
