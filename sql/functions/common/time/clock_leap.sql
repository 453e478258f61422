create or replace function ops.clock_leap() returns interval
language plpgsql stable parallel safe security definer
set search_path = core, public, pg_temp
as $$
begin
    -- PL/pgSQL keeps this plan, which takes far longer to make than to run. Views call the function for every row.
    return (select coalesce(max((core.clock_after(c, greatest(now(), c.read_at))).leapt_by), '0') from core.clock as c);
end
$$;

comment on function ops.clock_leap() is
'Returns how far the clock has leapt ahead in the last twelve hours, or zero, even if no worker has noticed it yet.';
grant execute on function ops.clock_leap() to operator, saferoute_api, saferoute_tasks;
