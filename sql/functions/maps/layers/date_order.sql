create or replace function core.date_order(p_features jsonb) returns text
language plpgsql stable parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_example text;
    v_has_day_first boolean;
    v_has_month_first boolean;
begin
    select min(w.written), bool_or(d.parts[1]::integer > 12), bool_or(d.parts[2]::integer > 12)
    into v_example, v_has_day_first, v_has_month_first
    from jsonb_to_recordset(p_features) as f (starts_at text, ends_at text)
    cross join lateral (values (f.starts_at), (f.ends_at)) as w (written)
    cross join lateral regexp_match(core.usual_time(core.trim_field(w.written)), '^(\d\d?)[-/.](\d\d?)[-/.]')
        as d (parts)
    where d.parts is not null;
    if v_has_day_first = v_has_month_first then
        raise invalid_parameter_value using message = format(
            'The order of day and month in dates such as %s is not clear: add --dates day-first or --dates month-first',
            left(v_example, 40));
    end if;
    return case when v_has_day_first then 'day-first' when v_has_month_first then 'month-first' end;
end
$$;

comment on function core.date_order(jsonb) is
'Returns day-first or month-first, as a day after the 12th proves for the closures of ops.replace_layer. Returns null '
'if no date ends in its year, and raises an error if the dates prove neither order, or both.';
