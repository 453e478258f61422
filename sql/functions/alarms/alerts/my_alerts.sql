create or replace function core.my_alerts(p_user_id uuid, p_before timestamptz, p_limit integer) returns json
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_size constant integer := core.page_size(p_limit);
begin
    return (
        select coalesce(json_agg(core.alert_summary(page.alert_id) order by page.raised_at desc), '[]')
        from (
            select a.alert_id, a.raised_at
            from core.shown_alerts as a
            where a.user_id = p_user_id and a.raised_at < coalesce(p_before, 'infinity')
            order by a.raised_at desc
            fetch first v_size rows with ties
        ) as page
    );
end
$$;

comment on function core.my_alerts(uuid, timestamptz, integer) is
'Returns a page of the user''s own alerts, newest first. Only alerts received before p_before are included, unless it is null.';
grant execute on function core.my_alerts(uuid, timestamptz, integer) to saferoute_api;
