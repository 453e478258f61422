create or replace function core.tg_escalation_steps__first_is_kept() returns trigger
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
begin
    -- Read the view, not the table, because the operator who fires this trigger only has access to the view.
    if not exists (select from ops.escalation_steps as s where s.cause = '*' and s.tier = 1 and s.after = '0') then
        raise exception using
            errcode = 'restrict_violation',
            message = 'somebody has to be told of an alert at once',
            hint = 'Keep a row of cause * and tier 1 with after = 0; causes with rows of their own do not use it.';
    end if;
    return null;
end
$$;

comment on function core.tg_escalation_steps__first_is_kept() is
'Rejects a change to core.escalation_steps that removes the default immediate first tier, because an alert could then notify nobody.';
