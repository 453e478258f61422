create or replace function core.reply_key(p_text text) returns text
language plpgsql immutable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
begin
    -- A function in SQL would plan core.reply_words again for each phrase, while an upgrade that builds the index
    -- holds up all calls.
    return regexp_replace(core.reply_words(p_text), '[\u0300-\u036f]', '', 'g');
end
$$;

comment on function core.reply_key(text) is
'Returns core.reply_words without Latin accents. Phrases are indexed by it.';
grant execute on function core.reply_key(text) to saferoute_tasks;
