-- Apply the result of core.what_outlives_a_restore, as a restore applies its saved changes.
create function tests.carry_over(p_kept jsonb) returns text[]
language plpgsql volatile
as $$
declare
    v_batches refcursor;
begin
    open v_batches for select jsonb_array_elements(p_kept -> 'batches');
    return core.replay(v_batches);
end
$$;
