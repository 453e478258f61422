create or replace function core.finish_concern_look(p_now timestamptz) returns void
language sql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
delete from core.mailed_concerns as c where c.news = 'ended';
update core.mailed_concerns as c set mailed_at = p_now, was_mailed_red = c.was_mailed_red or c.is_red, mailed_problems = c.problems, news = null
where c.news is not null;
update core.concern_looks set is_finished = true;
$$;

comment on function core.finish_concern_look(timestamptz) is
'Records that the operator has been sent the news that core.find_concern_news returned.';
grant execute on function core.finish_concern_look(timestamptz) to saferoute_tasks;
