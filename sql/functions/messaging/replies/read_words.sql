create or replace function core.read_words(p_text text, p_sender text, p_name text, p_is_masked boolean)
returns core.reading
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
declare
    -- PostgreSQL takes quadratic time to sort a long run of accents, so that is done only once.
    v_text constant text := normalize(p_text, nfc);
    v_clauses constant text[] := (select array_agg(c.meaning) from core.reply_clauses(v_text, p_sender, null) as c);
    v_without_code constant text := regexp_replace(v_text, '\m[0-9]{4,8}\M', '');
    v_reading core.reading;
begin
    v_reading.sender := p_sender;
    v_reading.from_name := p_name;
    v_reading.is_masked := p_is_masked;
    v_reading.meaning := core.reply_meaning(v_text, p_sender, p_name);
    v_reading.is_courtesy := (v_clauses <@ '{filler}') is true;
    v_reading.is_refusal := (v_clauses <@ '{filler,no,cannot}') is true and not v_reading.is_courtesy;
    if p_sender = 'walker' and v_reading.meaning = 'unclear' and v_without_code <> v_text then
        v_reading.meaning_without_code := core.whole_reply_meaning(v_without_code, p_sender, null);
    end if;
    if p_name is not null and core.whole_reply_meaning(v_text, p_sender, null) is null then
        v_reading.is_named := core.whole_reply_meaning(v_text, p_sender, p_name) = v_reading.meaning;
    end if;
    return v_reading;
end
$$;

comment on function core.read_words(text, text, text, boolean) is
'Reads the own words of a walker, or of a contact of the walker p_name. meaning is their core.reply_meaning, and '
'meaning_without_code what a walker''s words say beside a code. is_named says that they are understood only with her '
'name. is_courtesy and is_refusal say that they are no more than that. p_is_masked is passed through.';
grant execute on function core.read_words(text, text, text, boolean) to saferoute_tasks;
