create or replace function ops.record_opt_out(p_number text) returns void
language plpgsql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
begin
    if to_regclass('core.decisions') is not null then
        insert into core.decisions (table_name, row_key, action) values ('opt_outs', to_jsonb(md5(p_number)), 'add')
        on conflict (table_name, row_key) do update set decided_at = excluded.decided_at;
    end if;
end
$$;

comment on function ops.record_opt_out(text) is
'Records that a phone number replied STOP. The number is recorded instead of its contacts, because their rows may be missing or have the wrong number just now.';
grant execute on function ops.record_opt_out(text) to saferoute_tasks;
