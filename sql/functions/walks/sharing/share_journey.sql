create or replace function core.share_journey(
    p_user_id uuid, p_journey_id uuid, p_expires_in interval, p_precision text, p_show_route boolean default false
) returns json
language plpgsql volatile parallel unsafe security invoker
as $$
declare
    v_journey core.journeys := core.hold_journey(p_user_id, p_journey_id);
    v_token text := core.random_token();
    v_share core.journey_shares;
begin
    if core.walk_ended_at(v_journey) is not null then
        perform core.fail('SR095');
    end if;
    if not coalesce(core.is_span_within(p_expires_in, '1 minute', '7 days'), false) then
        perform core.fail('SR018', 'expires_in must be 1 minute to 7 days.');
    end if;
    if not coalesce(p_precision in ('exact', 'street', 'area'), false) then
        perform core.fail('SR018', 'precision must be exact, street or area.');
    end if;
    -- Serialise requests for this walk, so that two concurrent requests cannot together exceed the limit of 20 links.
    -- Expired and revoked links do not count towards the limit.
    perform pg_advisory_xact_lock(hashtextextended('core.journey_shares ' || p_journey_id, 0));
    if (
        select count(*) from core.journey_shares as s
        where s.journey_id = p_journey_id and s.revoked_at is null and s.expires_at > now()
    ) >= 20 then
        perform core.fail('SR097', 'A walk can have at most 20 active share links.');
    end if;
    insert into core.journey_shares (share_id, journey_id, user_id, digest, precision, created_at, expires_at, show_route)
    values (
        core.uuid_v7(), p_journey_id, p_user_id, sha256(convert_to(v_token, 'UTF8')), p_precision, now(), now() + p_expires_in,
        coalesce(p_show_route, false)
    )
    returning * into v_share;
    return core.share_summary(v_share)::jsonb || jsonb_build_object(
        'link', (select s.public_url from core.site as s) || '/watch#' || v_token
    );
end
$$;

comment on function core.share_journey(uuid, uuid, interval, text, boolean) is
'Creates a share link for the user''s own walk, valid for p_expires_in. Only a digest of its token is stored. Raises SR095 if the walk has ended, and SR097 if it already has 20 open links.';
grant execute on function core.share_journey(uuid, uuid, interval, text, boolean) to saferoute_api;
