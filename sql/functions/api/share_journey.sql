create or replace function api.share_journey(
    journey_id uuid, expires_in interval default '8 hours', "precision" text default 'exact', show_route boolean default false
) returns json
language sql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
select core.share_journey(core.require_user(), journey_id, expires_in, share_journey.precision, show_route)
$$;

comment on function api.share_journey(uuid, interval, text, boolean) is
'Create a link that lets others follow this walk without an account. It works until it expires, is revoked, or the walk has been over for ten minutes. The link is shown only once. precision is exact, street (a 100 m grid) or area (1 km). With show_route, the link also shows the destination at that precision, and an exact link shows the whole route of the watch.';
alter function api.share_journey(uuid, interval, text, boolean) owner to saferoute_api;
grant execute on function api.share_journey(uuid, interval, text, boolean) to authenticated;
