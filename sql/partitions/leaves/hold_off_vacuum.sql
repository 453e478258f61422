create or replace function core.hold_off_vacuum(p_leaves regclass[]) returns void
language plpgsql volatile strict security invoker
set search_path = core, public, pg_temp
set lock_timeout = '5s'
as $$
declare
    v_leaf regclass;
begin
    foreach v_leaf in array p_leaves loop
        execute format('lock table %s in share update exclusive mode', v_leaf);
    end loop;
end
$$;

comment on function core.hold_off_vacuum(regclass[]) is
'Takes a weak lock that keeps VACUUM and ANALYZE off these leaf partitions until the transaction ends. Call it before taking a strong lock on them. A running autovacuum cancels itself only after a lock request has waited for deadlock_timeout. If a strong lock waited that long, other queries would queue behind it. They do not queue behind the weak lock, so it can wait harmlessly.';
