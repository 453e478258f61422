create or replace function core.read_reply(p_channel text, p_from text, p_text text, p_at timestamptz)
returns core.reply
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_reply core.reply;
    v_free core.possible_code[];
begin
    v_reply.words := coalesce(core.own_words(p_text), '');
    v_reply.key := core.reply_key(v_reply.words);
    v_reply.codes := core.possible_codes(v_reply.words);
    v_free := core.free_numbers(v_reply.words, v_reply.codes);
    v_reply.has_bare_code := core.has_bare_code(v_reply.words, v_free);
    v_reply.masked := core.masked(v_reply.words, v_free);
    v_reply.readings := array(
        select core.read_words(w.words, s.sender, s.from_name, w.is_masked)
        from (
            select distinct o.sender, (o.question).from_name
            from core.open_questions(p_channel, p_from, coalesce(p_at, clock_timestamp())) as o
        ) as s
        cross join (values (v_reply.words, false), (v_reply.masked, true)) as w (words, is_masked)
        where not w.is_masked or w.words <> v_reply.words
    );
    return v_reply;
end
$$;

comment on function core.read_reply(text, text, text, timestamptz) is
'Reads a text from a number or chat, in time that grows with its length. Call it before any walker is locked, because '
'her SOS would wait for it. Returns the sender''s own words, their core.reply_key, their core.possible_codes, the '
'words with the free-standing ones masked, and a reading of both for each role that the sender has.';
grant execute on function core.read_reply(text, text, text, timestamptz) to saferoute_tasks;
