create or replace function core.is_not_warned(p_user_id uuid) returns boolean
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
begin
    return core.is_hiding(p_user_id) or exists (
        select from core.shown_open_alerts as a
        where a.user_id = p_user_id and a.cause = 'sos' and a.state <> 'countdown' and not a.is_drill
    );
end
$$;

comment on function core.is_not_warned(uuid) is
'Returns whether a walker''s watch must send her no warning, because she is hiding or has called for help.';
grant execute on function core.is_not_warned(uuid) to saferoute_api, saferoute_tasks;
