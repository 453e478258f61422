create or replace function core.threshold(p_name text) returns numeric
language plpgsql stable parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_amount constant numeric := (select t.amount from ops.thresholds as t where t.name = p_name);
begin
    if v_amount is null then
        raise no_data_found using message = format('The row %s of ops.thresholds is missing.', p_name);
    end if;
    return v_amount;
end
$$;

comment on function core.threshold(text) is
'Returns an amount of ops.thresholds. A missing row is an error, because it would otherwise look healthy.';
grant execute on function core.threshold(text) to operator, saferoute_api, saferoute_tasks;
