create or replace function core.tg_escalation_steps__first_is_kept() returns trigger
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
begin
    -- Read the view, not the table, because the operator who fires this trigger only has access to the view.
    if not exists (select from ops.escalation_steps as s where s.cause = '*' and s.tier = 1 and s.after = '0') then
        raise exception using
            errcode = 'restrict_violation',
            message = 'Cannot change the escalation steps: no contact would be notified as soon as an alert is raised',
            hint = 'Keep the default first step (cause *, tier 1, after = 0). To change one cause only, add rows for that cause.';
    end if;
    return null;
end
$$;

comment on function core.tg_escalation_steps__first_is_kept() is
'Rejects a change to core.escalation_steps that removes the default immediate first tier, because an alert could then notify nobody.';
