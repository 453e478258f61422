create or replace function core.enqueue_test_message(p_address text) returns json
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_channel constant text := case when strpos(p_address, '@') > 0 then 'email' else 'sms' end;
    v_address constant text := core.contact_address(v_channel, p_address);
    v_mark constant text := core.random_code();
begin
    -- The parameter "event" gives the message the queue and the sender of alerts. No limit has the purpose "tests".
    perform core.enqueue_message(
        null, v_channel, v_address, 'test', 'en',
        jsonb_build_object('mark', v_mark, 'event', '{"type": "test"}'::jsonb, 'expires_at', clock_timestamp() + interval '10 minutes'),
        'tests'
    );
    return (
        select json_build_object('message_id', m.message_id, 'channel', v_channel, 'address', v_address, 'mark', v_mark)
        from core.outbound_messages as m
        where m.address = v_address and m.parameters ->> 'mark' = v_mark
    );
end
$$;

comment on function core.enqueue_test_message(text) is
'Queues the message of `saferoute messages test` for a phone number or an e-mail address. Returns its id, channel, normalised address, and the mark by which the recipient recognises it. Raises SR045 if the address is malformed.';
