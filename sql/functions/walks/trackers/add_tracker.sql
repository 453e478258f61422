create or replace function core.add_tracker(p_user_id uuid, p_tracker_id uuid, p_name text) returns json
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    c_most constant integer := 10;
    v_name text := core.checked_name('name', p_name, 60);
    v_key text := core.random_token();
    v_url text := core.track_url();
    v_tracker core.trackers;
begin
    if p_tracker_id is null then
        perform core.fail('SR018', 'tracker_id is missing. Send a new UUID.');
    end if;
    perform pg_advisory_xact_lock(hashtextextended('saferoute trackers of ' || p_user_id, 0));
    select t.* into v_tracker from core.trackers as t
    where t.tracker_id = p_tracker_id and t.user_id = p_user_id and t.revoked_at is null;
    if found then
        return core.tracker_summary(v_tracker);
    end if;
    if c_most <= (select count(*) from core.trackers as t where t.user_id = p_user_id and t.revoked_at is null) then
        perform core.fail('SR097', format('You can have at most %s trackers.', c_most));
    end if;
    insert into core.trackers as t (tracker_id, user_id, name, digest)
    values (p_tracker_id, p_user_id, v_name, sha256(convert_to(v_key, 'UTF8')))
    on conflict do nothing
    returning t.* into v_tracker;
    if not found then
        perform core.fail('SR018', 'This tracker_id has been used before. Send a new UUID.');
    end if;
    perform ops.report_access(p_user_id, 'new_tracker');
    -- This stops core.call_once from storing the response, which contains the key.
    perform set_config('response.is_secret', 'on', true);
    return core.tracker_summary(v_tracker)::jsonb
        || jsonb_build_object('key', v_key, 'url', v_url, 'links', core.tracker_links(v_url, v_key));
end
$$;

comment on function core.add_tracker(uuid, uuid, text) is
'Adds a tracker app for a user. The first call returns its key and set-up links. A later call with the same id returns the tracker without them. Raises SR097 beyond ten trackers.';
grant execute on function core.add_tracker(uuid, uuid, text) to saferoute_api;
