create or replace function core.likely_points(p_places geometry[], p_times timestamptz[]) returns boolean[]
language plpgsql immutable strict parallel safe security invoker
as $$
declare
    -- The highest speed that we consider possible, in m/s. It exceeds that of nearly every train.
    c_impossible constant float8 := 70;
    -- After a jump, look this many positions ahead to see whether the track jumps back. A GPS receiver recovers from an
    -- error within that many positions.
    c_ahead constant integer := 5;
    v_count constant integer := cardinality(p_places);
    v_are_likely boolean [] := array_fill(true, array[v_count]);
    v_first integer := 1;
    v_longest integer := 0;
    v_anchor integer := 1;
    v_step integer;
    v_last integer;
    v_before integer;
    v_n integer;
    v_metres float8;
    v_seconds float8;
    v_speed float8;
begin
    -- Start from the longest run of positions without a leap (a move that is too fast for a walker), and trust that
    -- run.
    for v_n in 2..v_count + 1 loop
        if v_n > v_count or core.is_leap(p_places[v_n - 1], p_times[v_n - 1], p_places[v_n], p_times[v_n]) then
            if v_n - v_first > v_longest then
                v_longest := v_n - v_first;
                v_anchor := v_first;
            end if;
            v_first := v_n;
        end if;
    end loop;
    if v_longest = v_count then
        return v_are_likely;
    end if;
    -- Scan from that run towards both ends. A leap is an error if it is impossibly fast or is soon reversed. Any other
    -- leap may be a ride in a vehicle.
    foreach v_step in array array[1, -1] loop
        v_last := v_anchor;
        v_before := case when v_longest > 1 then v_anchor + 1 end;
        v_n := v_anchor + v_step;
        while v_n between 1 and v_count loop
            if core.is_leap(p_places[v_last], p_times[v_last], p_places[v_n], p_times[v_n]) then
                v_metres := st_distancesphere(p_places[v_last], p_places[v_n]);
                v_seconds := abs(extract(epoch from p_times[v_n] - p_times[v_last]));
                -- Use at least one second, since several positions within one second give no usable speed.
                v_speed := st_distancesphere(p_places[v_before], p_places[v_last])
                    / greatest(abs(extract(epoch from p_times[v_last] - p_times[v_before])), 1);
                v_are_likely[v_n] := not (
                    v_metres > 50 + c_impossible * v_seconds
                    -- Also reject a leap that needs an acceleration above 2 m/s², which no passenger vehicle reaches.
                    or coalesce(v_metres > 50 + (v_speed + v_seconds) * v_seconds, false)
                    or exists (
                        select
                        from generate_series(v_n + v_step, v_n + v_step * c_ahead, v_step) as a (nth)
                        where not core.is_leap(p_places[v_last], p_times[v_last], p_places[a.nth], p_times[a.nth])
                            and st_distancesphere(p_places[v_last], p_places[a.nth]) < v_metres / 2
                    )
                );
            end if;
            if v_are_likely[v_n] then
                v_before := v_last;
                v_last := v_n;
            end if;
            v_n := v_n + v_step;
        end loop;
    end loop;
    return v_are_likely;
end
$$;

comment on function core.likely_points(geometry[], timestamptz[]) is
'Returns, for each position (EPSG:4326) in time order, whether it is plausible or an outlier. GPS receivers occasionally report a position that is kilometres off.';
grant execute on function core.likely_points(geometry[], timestamptz[]) to saferoute_api, saferoute_live, saferoute_tasks;
