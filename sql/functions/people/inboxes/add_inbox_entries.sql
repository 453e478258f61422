create or replace function core.add_inbox_entries(p_entries core.inbox_entries[]) returns void
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_last jsonb;
    v_entry record;
begin
    if cardinality(p_entries) = 0 then
        return;
    end if;
    -- Lock the inboxes in user id order, so that transactions that write to several inboxes cannot deadlock.
    with inboxes as (
        insert into core.inboxes as i (user_id, last_sequence)
        select e.user_id, count(*)
        from unnest(p_entries) as e
        group by e.user_id
        order by e.user_id
        on conflict (user_id) do update set last_sequence = i.last_sequence + excluded.last_sequence
        returning i.user_id, i.last_sequence
    )

    select jsonb_object_agg(i.user_id, i.last_sequence) into v_last from inboxes as i;
    for v_entry in
        with numbered as (
            select
                e.user_id, e.alert_id, e.walker_id, e.event, e.message, e.told_at, e.ordinality,
                (v_last ->> e.user_id::text)::bigint + 1
                - row_number() over (partition by e.user_id order by e.ordinality desc) as seq
            from unnest(p_entries) with ordinality as e
        ),

        entries as (
            select n.*, n.message || jsonb_build_object('topic', 'user:' || n.user_id, 'seq', n.seq) as whole from numbered as n
        ),

        stored as (
            insert into core.inbox_entries (user_id, sequence, alert_id, walker_id, event, message, told_at)
            select e.user_id, e.seq, e.alert_id, e.walker_id, e.event, e.whole, e.told_at from entries as e
        )

        select e.user_id, e.whole as message from entries as e order by e.ordinality
    loop
        perform core.publish('user:' || v_entry.user_id, v_entry.message::json);
    end loop;
end
$$;

comment on function core.add_inbox_entries(core.inbox_entries[]) is
'Gives the entries their sequence numbers, stores them in the users'' inboxes and publishes them. The inboxes stay locked until the transaction ends, so that entries become visible in the order of their numbers. Because of these locks, call the function only once per transaction, and late in it.';
grant execute on function core.add_inbox_entries(core.inbox_entries[]) to saferoute_api, saferoute_tasks;
