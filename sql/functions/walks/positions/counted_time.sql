create or replace function core.counted_time(p_point json, p_received_at timestamptz) returns timestamptz
language sql stable strict parallel safe security invoker
set search_path = core, public, pg_temp
as $$
select t.at
from (values (1), (1000), (1000000)) as u (per_second)
cross join lateral (
    select case
        when p_point ->> 'recorded_at' ~ '^\d{9,17}(\.\d{1,9})?$'
            then to_timestamp((p_point ->> 'recorded_at')::float8 / u.per_second)
    end as at
) as t
where t.at <@ core.accepted_times(p_received_at)
$$;

comment on function core.counted_time(json, timestamptz) is
'Interprets a point''s recorded_at as a Unix timestamp in seconds, milliseconds or microseconds. Returns the result that is plausible for a point that arrived at p_received_at, or null if none of the three is.';
