create or replace function core.note_reply(
    p_provider text, p_from text, p_text text, p_to text default null, p_reply_id text default null,
    p_at timestamptz default null
) returns json
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_checksum constant smallint := hashtext(concat(p_from, p_text)) % 32768;
    v_reply core.reply;
    v_is_keyword boolean;
    v_has_missed_alarm boolean;
    v_answer jsonb;
    v_delivery_ids uuid[];
begin
    if p_reply_id is not null then
        insert into core.taken_replies as r (provider, reply_id, checksum)
        values (p_provider, p_reply_id, v_checksum)
        on conflict (provider, reply_id) do update set checksum = excluded.checksum, answer = null
        where r.checksum <> excluded.checksum;
        if not found then
            return (
                select core.reply_answer(r.answer, r.delivery_ids) from core.taken_replies as r
                where r.provider = p_provider and r.reply_id = p_reply_id and r.answer is not null and p_at is null
            );
        end if;
    end if;

    v_reply := core.read_reply('sms', p_from, p_text, p_at);
    -- This call also locks the walkers.
    v_is_keyword := core.withdraw_by_reply(p_from, p_text, p_to);
    v_has_missed_alarm := core.resend_to_number(p_from);
    if v_is_keyword then
        return null;
    end if;

    select a.answer, a.delivery_ids into v_answer, v_delivery_ids
    from core.answer_text('sms', p_from, v_reply, p_at) as a;
    -- We do not say that there is no alarm while one is on its way to the sender.
    if v_answer is null or v_has_missed_alarm and v_answer ->> 'result' in ('unknown', 'ended') then
        return null;
    end if;
    update core.taken_replies as r set
        answer = v_answer - case when v_answer ? 'link' then '{link,template}' else '{from_name}' end::text[],
        delivery_ids = v_delivery_ids
    where r.provider = p_provider and r.reply_id = p_reply_id;

    -- A phone that replies automatically would answer each of our answers, without end and at our cost.
    if v_answer ->> 'result' not in ('acknowledged', 'checked_in', 'sos_raised', 'sos_alone') and (
        select count(*) > 5 from core.taken_replies as r
        where r.taken_at > now() - interval '1 hour' and r.checksum = v_checksum
            and r.answer ->> 'result' = v_answer ->> 'result' and r.delivery_ids is not distinct from v_delivery_ids
    ) then
        return null;
    end if;
    -- With this key, even if it is null, the answer gets its text from core.message_text, which knows of the outage.
    if exists (select from core.self_test as t where upper_inf(t.outage)) then
        v_answer := '{"advice": null}' || v_answer;
    end if;
    return core.charge_answer(p_from, core.reply_answer(v_answer, v_delivery_ids));
end
$$;

comment on function core.note_reply(text, text, text, text, text, timestamptz) is
'Processes an SMS that the number p_from (E.164) sent to our number p_to, and returns our answer, or null if none '
'should be sent. core.withdraw_by_reply handles words such as STOP, and core.answer_text all others. p_at is given '
'only for an SMS that was found later by polling the provider, and is the time when it arrived. A known p_reply_id '
'changes nothing: a repeated callback gets the same answer, and a poll gets none.';
grant execute on function core.note_reply(text, text, text, text, text, timestamptz) to saferoute_tasks;
