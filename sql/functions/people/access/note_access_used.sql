create or replace function core.note_access_used(p_kind text, p_id uuid) returns void
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
begin
    case p_kind
        when 'link' then
            update core.journey_shares as s set opened_at = now()
            where s.share_id = (select o.share_id from core.journey_shares as o where o.share_id = p_id for update skip locked);
        when 'export' then
            update core.reports as r set downloaded_at = now()
            where r.report_id = (select o.report_id from core.reports as o where o.report_id = p_id for update skip locked);
        when 'endpoint' then
            update core.notification_endpoints as e set used_at = now()
            where e.endpoint_id = (select o.endpoint_id from core.notification_endpoints as o where o.endpoint_id = p_id for update skip locked);
    end case;
end
$$;

comment on function core.note_access_used(text, uuid) is
'Records for the safety check that a link was opened, an export was downloaded, or an endpoint was sent a message. It skips a locked row, so that it can never delay an alert.';
grant execute on function core.note_access_used(text, uuid) to saferoute_tasks;
