create or replace function core.backup_concerns() returns table (concern text, state text, says text, remedy text)
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
begin
    return query
    select 'backups', f.state, f.says, f.remedy from ops.backup_findings as f;
    if not found then
        return query
        select 'backups', b.state, b.says, null::text from ops.backups as b;
    end if;
end
$$;

comment on function core.backup_concerns() is
'Judges the backups, for ops.verdict.';
