create or replace function core.reply_clauses(p_text text, p_sender text, p_name text)
returns table (clause text, meaning text)
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_length integer;
begin
    -- The stops of "O.K." and the colon of a smiley end no clause.
    foreach clause in array regexp_split_to_array(
        coalesce(left(p_text, 2000), ''), '[,!\n\u0964\u2013\u2014]|\.(?!\w\M)|[:;] | - '
    ) loop
        v_length := regexp_count(core.reply_words(clause), ' ');
        continue when v_length = 0;
        meaning := core.clause_meaning(clause, v_length, p_sender, p_name);
        return next;
    end loop;
end
$$;

comment on function core.reply_clauses(text, text, text) is
'Splits a reply at its punctuation, and gives each clause its core.clause_meaning.';
grant execute on function core.reply_clauses(text, text, text) to saferoute_tasks;
