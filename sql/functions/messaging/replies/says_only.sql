create or replace function core.says_only(p_text text, p_sender text, p_meanings text[]) returns boolean
language sql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
select (array_agg(c.meaning) <@ p_meanings) is true from core.reply_clauses(p_text, p_sender, null) as c
$$;

comment on function core.says_only(text, text, text[]) is
'Returns whether a reply has words, and each of its clauses is a listed sentence with one of these meanings.';
grant execute on function core.says_only(text, text, text[]) to saferoute_tasks;
