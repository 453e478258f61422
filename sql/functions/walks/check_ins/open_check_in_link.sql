create or replace function core.open_check_in_link(p_token text) returns core.check_in_links
language plpgsql stable parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_digest constant bytea := sha256(convert_to(p_token, 'UTF8'));
    v_link core.check_in_links;
begin
    -- The row-level security policy on core.check_in_links reads this setting, so that the caller sees only the link
    -- that they presented.
    perform set_config('request.check_in_link', coalesce(encode(v_digest, 'hex'), ''), true);
    select l.* into v_link from core.check_in_links as l where l.digest = v_digest and l.expires_at > clock_timestamp();
    if not found then
        perform core.fail('SR054');
    end if;
    perform set_config('request.jwt.claims', json_build_object('role', 'authenticated', 'sub', v_link.user_id)::text, true);
    -- The link of an earlier walk must not tell her that all is over while tonight's walk is about to raise an alarm.
    if (
        select bool_and(w.journey_id <> v_link.journey_id) from core.watches as w
        where w.user_id = v_link.user_id and w.ended_at is null and w.state <> 'planned'
    ) then
        perform core.fail('SR054');
    end if;
    return v_link;
end
$$;

comment on function core.open_check_in_link(text) is
'Returns the check-in link with this token, and makes the transaction act as its walker. The caller must restore request.jwt.claims afterwards. Raises SR054 if the link is unknown, has expired, or belongs to an earlier walk than the one being watched.';
grant execute on function core.open_check_in_link(text) to saferoute_api;
