create or replace function core.carry_over(p_kept jsonb) returns text[]
language plpgsql volatile strict parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_batches refcursor;
begin
    open v_batches for select jsonb_array_elements(p_kept -> 'batches');
    return core.replay(v_batches);
end
$$;

comment on function core.carry_over(jsonb) is
'Calls core.replay with the result of core.what_outlives_a_restore.';
