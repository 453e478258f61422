create or replace function core.time_precision(p_text text) returns text
language sql immutable parallel safe security invoker
-- Do not declare this function STRICT, because PostgreSQL does not inline a strict function whose body is a CASE.
as $$
select case when strpos(p_text, ':') > 0 then 'exact' when p_text like '____-__' then 'month' else 'day' end
$$;

comment on function core.time_precision(text) is
'Returns the precision of a text from core.usual_time: month (2017-10), day (no time of day) or exact. The function sets no search_path, so that PostgreSQL can inline it.';
