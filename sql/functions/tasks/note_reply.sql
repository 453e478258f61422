create or replace function tasks.note_reply(
    p_provider text, p_from text, p_text text, p_to text default null, p_reply_id text default null,
    p_at timestamptz default null
) returns json
language sql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
select core.note_reply(p_provider, p_from, p_text, p_to, p_reply_id, p_at)
$$;

comment on function tasks.note_reply(text, text, text, text, text, timestamptz) is
'Processes an SMS from p_from (E.164) to our number p_to. The SMS comes from the provider''s signed callback, or from polling the provider, in which case p_at is its time of arrival. The result is acknowledged, not_helping, declined, resumed, closed, needs_link, outdated, ended, no_all_clear, which, not_understood or unknown for a contact, and checked_in, not_checked_in, walk_ended, alarm_raised, sos_raised or sos_alone for a walker. The fields language, from_name and drill are for building our reply, and so are template and link if they are present. Returns null if no reply should be sent.';
alter function tasks.note_reply(text, text, text, text, text, timestamptz) owner to saferoute_tasks;
grant execute on function tasks.note_reply(text, text, text, text, text, timestamptz) to authenticator, worker;
