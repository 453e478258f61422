create or replace function ops.tg_carried__note() returns trigger
language plpgsql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
declare
    v_old constant jsonb := to_jsonb(old);
begin
    if to_regclass('core.manual_changes') is not null then
        insert into core.manual_changes (table_name, operation, column_name)
        select tg_table_name, lower(tg_op), f.key
        from jsonb_each(coalesce(to_jsonb(new), '{"": null}')) as f
        where f.value is distinct from v_old -> f.key
        on conflict do nothing;
    end if;
    return null;
end
$$;

comment on function ops.tg_carried__note() is
'Notes a manual statement in core.manual_changes, so that a restore or repair knows which columns it cannot trust.';
