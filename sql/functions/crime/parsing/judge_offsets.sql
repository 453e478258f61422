create or replace function core.judge_offsets(
    p_city_id integer, p_header text[], p_columns jsonb, p_time_zone text, out columns jsonb, out note text
)
language plpgsql stable security invoker
set search_path = core, public, pg_temp
set jit = 'off'
as $$
declare
    v_time constant integer := p_columns ->> 'time';
    v_zone constant text := (select c.time_zone from core.cities as c where c.city_id = p_city_id);
    v_found record;
begin
    columns := p_columns;
    with sample as materialized (
        select s.fields, core.usual_time(core.trim_field(s.fields[v_time])) as written
        from (select r.fields from core.crime_staging as r where r.fields[v_time] like '%:%' limit 2000) as s
    ),
    stated as materialized (
        select
            s.fields,
            core.local_time(core.without_offset(s.written), 'UTC') at time zone 'UTC' as as_written,
            core.local_time(s.written, v_zone) at time zone v_zone as converted
        from sample as s
        where s.written <> core.without_offset(s.written)
    ),
    -- Leave out times that may only stand for a date.
    shifted as materialized (
        select s.* from stated as s
        where s.as_written <> s.converted and '00:00' not in (s.as_written::time, s.converted::time)
    )
    select
        (select count(*) from stated) > 0.9 * (select count(*) from sample) as has_offsets,
        (
            select p_header[f.place]
            from shifted as s cross join unnest(s.fields) with ordinality as f (field, place)
            where f.field ~ '^\d[\d:]{0,7}$' and ltrim(replace(f.field, ':', ''), '0') in (
                ltrim(to_char(s.as_written, 'HH24'), '0'),
                ltrim(to_char(s.as_written, 'HH24MI'), '0'),
                ltrim(to_char(s.as_written, 'HH24MISS'), '0')
            )
            group by f.place
            having count(*) > 0.9 * (select count(*) from shifted) and count(distinct f.field) > 2
            order by f.place limit 1
        ) as witness,
        -- Crimes are rarest from 3:00 to 7:00. If the written hours are not, the other column is in UTC too.
        (select count(*) from shifted as s where extract(hour from s.as_written) between 3 and 6)
        <= (select count(*) from shifted as s where extract(hour from s.converted) between 3 and 6) as is_dawn_quiet
    into v_found;

    if not v_found.has_offsets then
        return;
    elsif p_time_zone is not null then
        columns := p_columns || jsonb_build_object('local_time', v_time);
        note := format('The UTC offsets in %s were ignored, and its times were read as those of %s.', p_header[v_time], p_time_zone);
    elsif not p_columns ? 'time_of_day' and v_found.witness is not null and v_found.is_dawn_quiet then
        columns := p_columns || jsonb_build_object('local_time', v_time);
        note := format(
            'The UTC offsets in %s were ignored, because %s has the same hours without one. If both are in UTC, add --time-zone UTC',
            p_header[v_time], v_found.witness
        );
    end if;
end
$$;

comment on function core.judge_offsets(integer, text[], jsonb, text) is
'Checks the UTC offsets in the first 2,000 times of core.crime_staging, because some publishers label local times as UTC. If nearly all times have an offset, and the operator gave p_time_zone or another column contradicts the offsets, it returns a note, and columns with the role local_time, which makes core.parse_crimes ignore the offsets.';
