create or replace function core.figures_in_words(
    p_figures jsonb, p_week_part integer, p_period tstzrange, p_words jsonb
) returns text
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
declare
    -- The classes are ordered by how much they matter to a pedestrian.
    v_classes constant text[] := '{robbery,violence,disorder,property,vehicle,other}';
    v_class text;
    v_list text;
    v_timed integer := 0;
    v_then integer := 0;
    v_text text;
begin
    if p_figures is null or p_period is null then
        return p_words ->> 'unknown';
    end if;
    foreach v_class in array v_classes loop
        if p_figures ? v_class then
            v_list := concat_ws(', ', v_list, format('%s (%s)', p_words ->> v_class, p_figures -> v_class -> 'crimes'));
            v_timed := v_timed + (p_figures -> v_class -> 'timed')::integer;
            v_then := v_then + (p_figures -> v_class -> 'then')::integer;
        end if;
    end loop;
    v_text := case when v_list is null then p_words ->> 'none' else replace(p_words ->> 'crimes', '{list}', v_list) end;
    if v_timed > 0 then
        v_text := concat(v_text, ' ', replace(replace(replace(
            p_words ->> case when v_then = 0 then 'then_none' else 'then' end,
            '{timed}', v_timed::text), '{then}', v_then::text), '{hours}', p_words ->> ('hours_' || p_week_part)));
    end if;
    return replace(replace(v_text,
        '{from}', to_char(lower(p_period) at time zone 'UTC', 'MM/YYYY')),
        -- Subtract a microsecond to get the last month of the period, because its upper bound is exclusive.
        '{until}', to_char((upper(p_period) - interval '1 microsecond') at time zone 'UTC', 'MM/YYYY'));
end
$$;

comment on function core.figures_in_words(jsonb, integer, tstzrange, jsonb) is
'Describes the crime counts of core.cell_figures in sentences, for a stretch of a route for which no model has written a text. p_figures is {} if there were no crimes, and null if no crime data source covers the stretch. p_words is the result of core.analysis_words.';
grant execute on function core.figures_in_words(jsonb, integer, tstzrange, jsonb) to saferoute_api;
