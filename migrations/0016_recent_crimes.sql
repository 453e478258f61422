-- migration: data
-- Fill core.recent_crimes. Until this commits, risky stretches name no incidents, and a refresh of the risk waits.

select pg_advisory_xact_lock(hashtext('core.refresh_risk'));
select core.follow_last_year(r.city_id) from core.city_risk as r;
