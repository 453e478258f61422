create or replace function core.shown_seconds(p_seconds float8) returns integer
language sql immutable parallel safe security invoker
as $$
select min(s) from unnest('{5,10,20,30,60,120,300,600,1200,1800,3600,7200,21600,43200,86400}'::integer[]) as s
where s >= p_seconds
$$;

comment on function core.shown_seconds(float8) is
'Rounds a duration up to the next of a few fixed values, because an exact duration could identify one person. Returns null above one day. The function sets no search_path, so that PostgreSQL can inline it.';
