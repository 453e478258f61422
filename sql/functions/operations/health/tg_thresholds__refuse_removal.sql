create or replace function core.tg_thresholds__refuse_removal() returns trigger
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
begin
    raise restrict_violation using
        message = 'A row of ops.thresholds cannot be deleted or renamed, because the verdict on health needs it.',
        hint = 'Change its amount instead.';
end
$$;

comment on function core.tg_thresholds__refuse_removal() is
'Refuses to delete or rename a row of ops.thresholds.';
