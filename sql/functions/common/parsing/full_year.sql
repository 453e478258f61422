create or replace function core.full_year(p_digits text) returns integer
language sql immutable parallel safe security invoker
as $$
select case when length(p_digits) = 2 then case when p_digits < '70' then 2000 else 1900 end else 0 end + p_digits::integer
$$;

comment on function core.full_year(text) is
'Converts a year of two digits (1970 to 2069) or four digits to a number. The function sets no search_path, so that PostgreSQL can inline it.';
