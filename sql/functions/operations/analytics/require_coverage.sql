create or replace function core.require_coverage(p_area geometry, p_name text, p_period tstzrange) returns text[]
language plpgsql stable strict parallel safe security invoker
set search_path = core, public, pg_temp
as $$
declare
    -- A source's period begins and ends with a crime, which need not be on the very first or last day.
    v_needed constant tstzrange := tstzrange(lower(p_period) + interval '2 days', upper(p_period) - interval '2 days');
    v_found record;
begin
    select
        coalesce(st_area(st_union(s.part) filter (where s.period @> v_needed)), 0) / st_area(p_area) as whole_time,
        -- A source that begins or ends within the period would look like a change.
        coalesce(st_area(st_union(s.part) filter (where s.period && v_needed and not s.period @> v_needed)), 0) / st_area(p_area) as part_time,
        string_agg(s.source, ', ' order by s.source) filter (where s.period && v_needed and not s.period @> v_needed) as partial,
        array_agg(s.source) filter (where s.period @> v_needed) as sources
    into v_found
    -- A month that has lost only some of its crimes is no error. The caller warns of it.
    from (
        select a.source, a.part, a.period + a.published * p.attached as period
        from core.area_sources(p_area) as a
        cross join (select range_agg(tstzrange(b.lower_bound, b.upper_bound)) from core.periods('core.crime_data') as b) as p (attached)
    ) as s;
    if v_found.whole_time < 0.5 then
        raise exception using errcode = 'invalid_parameter_value',
            message = format('The crime data do not cover the %s for the whole time from %s to %s', p_name, lower(p_period)::date, upper(p_period)::date),
            hint = 'Compare fewer months, or choose another area. The view sources shows what is covered.';
    elsif v_found.part_time > 0.05 then
        raise exception using errcode = 'invalid_parameter_value',
            message = format('The source %s covers the %s for only a part of the time, which would look like a change', v_found.partial, p_name),
            hint = 'Compare only months that all sources cover. The view sources shows them.';
    end if;
    return v_found.sources;
end
$$;

comment on function core.require_coverage(geometry, text, tstzrange) is
'Returns the sources that cover an area (EPSG:4326) throughout a period. Raises an error that calls the area p_name if they cover under half of it, or if another source covers it for a part of the period.';
