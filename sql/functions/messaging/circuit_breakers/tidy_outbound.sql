create or replace function core.tidy_outbound(p_limit integer) returns integer
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_count integer;
    v_removed integer;
begin
    -- Skip locked rows, because they are still in use. This also rules out deadlocks.
    delete from core.outbound_services as s
    where (s.service, s.account) in (
        select o.service, o.account from core.outbound_services as o
        where o.failed_at < ops.believed_now() - interval '7 days' limit p_limit for update skip locked
    );
    get diagnostics v_removed = row_count;
    delete from core.outbound_turns as t
    where (t.service, t.account, t.lane) in (
        select o.service, o.account, o.lane from core.outbound_turns as o
        where o.taken_at < ops.believed_now() - interval '2 days' limit p_limit for update skip locked
    );
    get diagnostics v_count = row_count;
    v_removed := v_removed + v_count;
    delete from core.outbound_calls as c
    where c.call_id in (
        select o.call_id from core.outbound_calls as o where o.ends_by < now() limit p_limit for update skip locked
    );
    get diagnostics v_count = row_count;
    v_removed := v_removed + v_count;
    delete from core.taken_replies as r
    where r.ctid = any(array(
        select o.ctid from core.taken_replies as o
        -- A poll that has fallen behind would process a forgotten reply again.
        where o.taken_at < ops.believed_now() - interval '1 day' and not exists (
            select from core.reply_looks as l
            where l.provider = o.provider and l.seen_until <= o.taken_at + interval '1 day'
        )
        order by o.taken_at limit p_limit for update skip locked
    ));
    get diagnostics v_count = row_count;
    return v_removed + v_count;
end
$$;

comment on function core.tidy_outbound(integer) is
'Deletes up to p_limit rows of each kind: services that have not failed for a week, rate-limiter state older than two days, calls whose process has died, and the ids of replies after a day. Returns the number of deleted rows.';
grant execute on function core.tidy_outbound(integer) to saferoute_tasks;
