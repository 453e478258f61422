create or replace function core.check_trip(p_stops geometry[], p_depart_at timestamptz, p_aversions float8[]) returns void
language plpgsql stable parallel safe security invoker
as $$
declare
    v_longest_m constant float8 := 30000;
    v_line constant geometry := st_makeline(p_stops);
begin
    perform core.check_time(p_depart_at);
    -- The range test also rejects NaN, which PostgreSQL sorts above every number.
    if coalesce(cardinality(p_aversions), 0) not between 1 and 5
        or (0 <= all(p_aversions) and 100 >= all(p_aversions)) is not true then
        perform core.fail('SR018', format('aversions must be 1 to 5 numbers from 0 to 100, not %s.', p_aversions));
    end if;
    -- Test a cheap upper bound on the length first (no degree is longer than 112 km). Most trips pass it, and so avoid
    -- the slower calculation on the spheroid.
    if st_length(v_line) * 112000 > v_longest_m and st_length(v_line::geography) > v_longest_m then
        perform core.fail('SR013');
    end if;
end
$$;

comment on function core.check_trip(geometry[], timestamptz, float8[]) is
'Validate a trip. Raises SR015 for an invalid time, SR018 for invalid aversions, and SR013 if the straight lines from stop to stop exceed 30 km.';
grant execute on function core.check_trip(geometry[], timestamptz, float8[]) to saferoute_api;
