create or replace function core.tg_retentions__refuse_slip() returns trigger
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
begin
    if ops.retention_of(new.kept_for::text) is null then
        raise check_violation using message = core.retention_advice(new.kept_for::text, new.name);
    end if;
    return new;
end
$$;

comment on function core.tg_retentions__refuse_slip() is
'Refuses a retention in core.retentions that ops.retention_of does not accept, such as 3m or 90.';
