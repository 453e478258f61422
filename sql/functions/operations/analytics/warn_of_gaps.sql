create or replace function core.warn_of_gaps(p_area geometry, p_name text, p_since date, p_until date) returns void
language plpgsql stable parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_found record;
begin
    v_found := core.area_coverage(p_area, p_since, p_until);
    if p_since >= p_until then
        perform core.warn_once('period', 'The period is empty, because until is not later than since');
    else
        perform analytics.check_coverage(p_name, p_since, v_found.days, v_found.covered_days, v_found.covered_share);
    end if;
    perform core.warn_once('hidden', core.hidden_categories_warning(v_found.sources));
end
$$;

comment on function core.warn_of_gaps(geometry, text, date, date) is
'Warns if the crime data lack days of [p_since, p_until), a part of an area (EPSG:4326), or hidden categories. The '
'warnings call the area p_name. They never depend on stored crimes, so they cannot reveal a hidden one.';
