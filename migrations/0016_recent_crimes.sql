-- migration: data slow
-- also applied as sha256:67db582cb9949f84a84c9d81e113ea2179d1eab4008e8c89fe4fd394d2cea94e
-- Fill core.recent_crimes. Until this commits, risky stretches name no incidents, and a refresh of the risk waits.

select pg_advisory_xact_lock(hashtext('core.refresh_risk'));
select core.follow_last_year(r.city_id) from core.city_risk as r;
