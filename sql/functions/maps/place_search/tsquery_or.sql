create or replace function core.tsquery_or(p_one tsquery, p_other tsquery) returns tsquery
language sql immutable parallel safe security invoker
as $$
select coalesce(p_one || p_other, p_one, p_other)
$$;

comment on function core.tsquery_or(tsquery, tsquery) is
'Combines two text search queries with OR. Either may be null. The function sets no search_path, so that PostgreSQL can inline it.';
grant execute on function core.tsquery_or(tsquery, tsquery) to saferoute_api;
