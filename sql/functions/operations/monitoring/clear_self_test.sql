create or replace function core.clear_self_test() returns void
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_user_id constant uuid := core.self_test_user();
    v_alerts uuid [];
begin
    perform core.lock_walker(v_user_id);
    v_alerts := array(select a.alert_id from core.alerts as a where a.user_id = v_user_id);
    delete from core.owed_messages as o where o.alert_id = any(v_alerts);
    delete from core.alert_recipients as r where r.alert_id = any(v_alerts);
    delete from core.alert_chains as c where c.alert_id = any(v_alerts);
    -- The deliveries, their links and the ledger are deleted with the alert.
    delete from core.alerts as a where a.alert_id = any(v_alerts);
    delete from core.contacts as c where c.user_id = v_user_id;
    delete from core.notification_endpoints as e where e.user_id = v_user_id;
    delete from core.inbox_entries as e where e.user_id = v_user_id;
    delete from core.inboxes as i where i.user_id = v_user_id;
end
$$;

comment on function core.clear_self_test() is
'Deletes the rows of the self-test''s account: its alert, its contact and its receiver.';
