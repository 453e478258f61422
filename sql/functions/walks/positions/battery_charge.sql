create or replace function core.battery_charge(p_reported real, p_before real) returns real
language sql immutable parallel safe security invoker
as $$
select case
    when p_reported is null then p_before
    when p_reported <> 1 then p_reported
    when p_before <= 20 then 1
    when p_before >= 80 then 100
    else p_before
end
$$;

comment on function core.battery_charge(real, real) is
'Returns a phone''s battery charge in per cent, or null if it is unknown. core.read_points has already converted fractions to per cent, except the value 1, which can mean 1 % or a full battery. This function decides between the two from the previous charge, p_before. The function sets no search_path, so that PostgreSQL can inline it.';
grant execute on function core.battery_charge(real, real) to saferoute_api, saferoute_live, saferoute_tasks;
