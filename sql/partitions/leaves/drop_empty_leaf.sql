create or replace function core.drop_empty_leaf(p_period regclass, p_leaf regclass) returns boolean
language plpgsql volatile strict security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_has_rows boolean;
begin
    -- Lock the time partition first. An insert locks the time partition before it chooses a leaf partition, so once we
    -- hold the lock, no insert can be on its way to the partition that we drop.
    execute format('lock table only %s in access exclusive mode', p_period);
    execute format('lock table %s in access exclusive mode', p_leaf);
    execute format('select exists (select from %s)', p_leaf) into v_has_rows;
    if not v_has_rows then
        execute format('drop table %s', p_leaf);
    end if;
    return not v_has_rows;
end
$$;

comment on function core.drop_empty_leaf(regclass, regclass) is
'Drops a leaf partition of a time partition if it is empty, and returns whether it was dropped. Readers and writers of the time partition wait until the transaction ends.';
