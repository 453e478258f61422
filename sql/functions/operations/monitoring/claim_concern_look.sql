create or replace function core.claim_concern_look(p_now timestamptz) returns boolean
language sql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
-- An unfinished look is still running, or could not send its e-mail. It is repeated after five minutes.
-- A look up to 5 s in the future is that of a concurrent transaction. A later one means that the clock
-- was set back.
update core.concern_looks as l set looked_at = p_now, is_finished = false
where not p_now between l.looked_at - interval '5 s'
    and l.looked_at + case when l.is_finished then interval '50 s' else interval '290 s' end
returning true
$$;

comment on function core.claim_concern_look(timestamptz) is
'Lets one worker a minute look for concerns to e-mail. Returns null to the others.';
grant execute on function core.claim_concern_look(timestamptz) to saferoute_tasks;
