-- Return the batches that a restore to this moment saves, as one array.
create function tests.saved_changes(p_since timestamptz) returns jsonb
language sql stable
as $$
select jsonb_agg(b) from core.changes_since(p_since) as b
$$;

-- Apply the result of tests.saved_changes, as a restore applies its saved changes.
create function tests.carry_over(p_kept jsonb) returns text[]
language plpgsql volatile
as $$
declare
    v_batches refcursor;
begin
    open v_batches for select jsonb_array_elements(p_kept);
    return core.replay(v_batches);
end
$$;
