create or replace function api.operator_concerns() returns json
language plpgsql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
set lock_timeout = '2s'
as $$
begin
    -- This function is volatile so that the API runs it on the primary, the only server that knows the state of the
    -- standbys. Commit without waiting for the standbys, so that a failed standby cannot block the operator who is
    -- investigating it.
    perform set_config('synchronous_commit', 'local', true);
    return json_build_object(
        'checked_at', clock_timestamp(),
        'activity', ops.activity(),
        'open_alerts', ops.urgent_alerts(),
        'primary', ops.server_map(),
        'self_test', (select to_json(t) from ops.self_test as t),
        'backups', (select json_build_object('state', b.state, 'says', b.says) from ops.backups as b),
        'concerns', (select json_agg(to_json(c)) from ops.concerns() as c)
    );
exception when lock_not_available then
    return json_build_object(
        'checked_at', clock_timestamp(),
        'concerns', (select json_agg(to_json(c)) from ops.concerns() as c)
    );
end
$$;

comment on function api.operator_concerns() is
'List the health checks that alert operators, worst first. They are the same as those of `saferoute check`. Each has a `state` (`red`, `yellow`, `unknown` or `green`), its problems with their remedies (`says`) and the page of the manual that explains what to do (`manual`). `activity` counts the watched walks and the open alerts, and `open_alerts` lists the 20 most urgent. `primary` has the standbys and their lag. `self_test` is the result of the platform''s test of its own alarm. `backups` has their `state`, which may also be `unknown`, and its reason. While a table is locked, the answer has only `checked_at` and `concerns`.';
alter function api.operator_concerns() owner to saferoute_api;
grant execute on function api.operator_concerns() to web_operator;
