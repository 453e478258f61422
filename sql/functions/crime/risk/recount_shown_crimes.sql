create or replace function core.recount_shown_crimes() returns void
language plpgsql volatile security invoker
set search_path = core, public, pg_temp
as $$
begin
    perform pg_advisory_xact_lock(hashtext('core.refresh_risk'));
    -- Changing refreshed_at invalidates the crime figures that route analyses have cached in core.cell_figures_kept.
    update core.city_risk as r set last_year = null, refreshed_at = clock_timestamp() where r.last_year is not null;
    perform core.follow_last_year(r.city_id) from core.city_risk as r;
    update core.risk_tests as t set street_weight = null where t.street_weight is not null;
end
$$;

comment on function core.recount_shown_crimes() is
'Rebuild core.recent_crimes for all cities, invalidate the cached crime figures of route analyses, and have the next core.refresh_risk rebuild the risk. All three must be recomputed when the precision of stored crimes changes.';
