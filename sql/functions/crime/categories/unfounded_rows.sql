create or replace function core.unfounded_rows(p_load core.crime_loads) returns setof bigint
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
set plan_cache_mode = 'force_custom_plan'
as $$
declare
    v_of_status constant text := '(?x) stat(us|ut) | dispo | \mdisp\M | outcome | clearance | resol | result | closure
        | finding | estado | situac | desfecho | conclus | \m(etat|suite|issue) | ergebnis | stand\M | ausgang
        | erledigung | स्थिति | परिणाम | निपटान | निस्तारण';
    v_column record;
    v_values text[];
begin
    for v_column in
        select h.nth, core.says_unfounded(w.words) as is_flag
        from unnest(p_load.header) with ordinality as h (name, nth)
        cross join lateral core.spaced_words(h.name) as w (words)
        where core.plain_crime_name(w.words) ~ v_of_status or core.says_unfounded(w.words)
    loop
        v_values := array(
            select d.status
            from (select distinct s.fields[v_column.nth] from core.crime_staging as s) as d (status)
            where case
                when v_column.is_flag and core.says_yes(d.status) then true
                -- A long text may only mention the word. A column such as "Status date" is not worth reading.
                when length(d.status) > 80 or d.status ~ '^\d+[-/.]\d' then false
                else core.says_unfounded(d.status)
            end
        );
        continue when v_values = '{}';
        return query select s.line_number from core.crime_staging as s where s.fields[v_column.nth] = any(v_values);
    end loop;
end
$$;

comment on function core.unfounded_rows(core.crime_loads) is
'Returns the line numbers in core.crime_staging of the reports that the police found to be untrue. It reads every '
'column whose heading speaks of a status or an outcome, and a column of yes and no with a heading such as "Unfounded".';
