create or replace function core.read_crime_file(p_city core.cities, p_load core.crime_loads) returns core.crime_files
language plpgsql volatile strict security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_time integer := p_load.columns ->> 'time';
    v_time_of_day integer := p_load.columns ->> 'time_of_day';
    v_reported integer := p_load.columns ->> 'reported';
    v_file core.crime_files;
    v_unclear record;
    v_empty record;
begin
    if p_load.load_id is not null then -- Rejected rows are being replayed: reuse the file's earlier decisions.
        select f.* into v_file from core.crime_files as f where f.city_id = p_city.city_id and f.file_digest = p_load.file_digest;
        v_file.is_day_first := coalesce(p_load.is_day_first, v_file.is_day_first);
        return v_file;
    end if;
    v_file.city_id := p_city.city_id;
    v_file.file_digest := p_load.file_digest;
    v_file.read_at := clock_timestamp();
    v_file.notes := '{}';
    v_file.examples := '{}';
    v_file.left_out := '{}';

    v_file.is_day_first := coalesce(
        p_load.is_day_first, core.is_day_first(v_reported),
        -- The police of Washington, DC, whose files have a REPORT_DAT column, write the month first.
        case when p_load.header::text ~* '\mREPORT_DAT\M' then false end
    );
    if v_file.is_day_first is null and not core.has_months(p_load) then
        select d.written, d.line_number, make_date(2000, d.second_part, d.first_part) as one, make_date(2000, d.first_part, d.second_part) as other
        into v_unclear
        from unnest(array[v_time, v_reported]) as c (position), core.short_dates(c.position) as d
        where d.first_part <> d.second_part and d.first_part between 1 and 12 and d.second_part between 1 and 12
        order by d.line_number limit 1;
        if found then
            raise exception using errcode = 'invalid_parameter_value', message = format(
                'The date %s (line %s) may be %s or %s, and no other date in the file shows which. Add --dates day-first or --dates month-first',
                v_unclear.written, v_unclear.line_number, to_char(v_unclear.one, 'FMDD FMMonth'), to_char(v_unclear.other, 'FMDD FMMonth')
            );
        end if;
    end if;

    -- 201012 is read as December 2010, which would be wrong in a file that writes days with six digits.
    if (
        select 10 * count(*) filter (where core.usual_time(d.written) is null) > count(*)
            and count(core.usual_time(d.written)) > 0
        from (
            select distinct btrim(s.fields[v_time]) from core.crime_staging as s
            where length(btrim(s.fields[v_time])) = 6
        ) as d (written)
        where d.written ~ '^\d+$' and d.written !~ '^(0+|9+)$'
    ) then
        raise exception using errcode = 'invalid_parameter_value', message = format(
            '%s has dates of six digits, and only some are months such as 201903. Write them as 2019-03-05 or 2019-03',
            p_load.header[v_time]
        );
    end if;

    -- Decide by majority whether plain numbers are hours (22) or clock times (2230), so that a stray value cannot make
    -- every hour be read as minutes.
    v_file.has_hours := v_time_of_day is not null and (
        select coalesce(2 * sum(w.n) filter (where w.number ~ '^([01]?\d|2[0-4])(\.0)?$') > sum(w.n), false)
        from (select core.trim_field(s.fields[v_time_of_day]) as number, count(*) as n from core.crime_staging as s group by 1) as w
        where w.number ~ '^\d+(\.0)?$' and w.number !~ '^9{2,4}$'
    );

    select * into v_empty from core.empty_clocks(p_load, v_file.has_hours) where not core.has_months(p_load);
    v_file.empty_clocks := coalesce(v_empty.clocks, '{}');
    if v_file.empty_clocks <> '{}' then
        v_file.notes := array[format(
            '%s has the time %s on %s of %s rows: they are read as dates, and their hour is not known%s',
            p_load.header[coalesce(v_time_of_day, v_time)], array_to_string(v_empty.clocks, ' or '), v_empty.rows_with, v_empty.rows_all,
            case when v_time_of_day is null and 2 * v_empty.rows_with > v_empty.rows_all then '; if it has a column of its own, add time_of_day=... to --map' else '' end
        )];
    end if;

    insert into core.crime_files (
        city_id, file_digest, read_at, is_day_first, has_hours, empty_clocks, notes, examples, placeholders, time_unit,
        left_out
    )
    select
        v_file.city_id, v_file.file_digest, v_file.read_at, v_file.is_day_first, v_file.has_hours, v_file.empty_clocks,
        v_file.notes, v_file.examples, v_file.placeholders, v_file.time_unit, v_file.left_out
    on conflict (city_id, file_digest) do update set
        read_at = excluded.read_at,
        is_day_first = excluded.is_day_first,
        has_hours = excluded.has_hours,
        empty_clocks = excluded.empty_clocks,
        notes = excluded.notes,
        examples = excluded.examples,
        placeholders = excluded.placeholders,
        time_unit = excluded.time_unit;
    return v_file;
end
$$;

comment on function core.read_crime_file(core.cities, core.crime_loads) is
'Makes the decisions that need the whole staged file, and stores them in core.crime_files: the order of day and month, and which times of day are placeholders. For rejected rows of an earlier load, it returns the decisions made then. Raises an error if the order of day and month is needed but cannot be determined.';
