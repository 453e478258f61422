create or replace function core.warn_of_gaps(p_area geometry, p_name text, p_since date, p_until date) returns void
language plpgsql stable parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_found record;
    v_hidden text;
begin
    v_found := core.area_coverage(p_area, p_since, p_until);
    if p_since >= p_until then
        perform core.warn_once('period', 'The period is empty, because until is not later than since');
    elsif v_found.days = 0 then
        perform core.warn_once('time ' || p_name, format('No crime data cover %s in this period', p_name));
    elsif v_found.covered_days < v_found.days then
        perform core.warn_once('time ' || p_name, format(
            'The crime data cover %s on %s of the %s days%s',
            p_name, v_found.covered_days, v_found.days, ' from ' || to_char(p_since, 'YYYY-MM-DD')
        ));
    end if;
    if v_found.covered_days > 0 and v_found.covered_share < 1 then
        perform core.warn_once(
            'place ' || p_name,
            format('The crime data cover only %s %% of %s', round(100 * v_found.covered_share), p_name)
        );
    end if;
    v_hidden := core.hidden_categories_warning(v_found.sources);
    if v_hidden is not null then
        perform core.warn_once('hidden', v_hidden);
    end if;
end
$$;

comment on function core.warn_of_gaps(geometry, text, date, date) is
'Warns if the crime data lack days of [p_since, p_until), a part of an area (EPSG:4326), or hidden categories. The '
'warnings call the area p_name. They never depend on stored crimes, so they cannot reveal a hidden one.';
