create or replace function core.joined_clock(p_time_of_day text, p_minute text) returns text
language sql immutable parallel safe security invoker
-- Do not declare this function STRICT, because PostgreSQL does not inline a strict function whose body is a CASE.
as $$
select case
    when p_minute ~ '^[0-5]?\d(\.0)?$' and p_time_of_day ~ '^([01]?\d|2[0-4])(\.0)?$'
        then split_part(p_time_of_day, '.', 1) || ':' || lpad(split_part(p_minute, '.', 1), 2, '0')
    else p_time_of_day
end
$$;

comment on function core.joined_clock(text, text) is
'Combines an hour with the minute from a separate column. Returns p_time_of_day unchanged if either cannot be read. The function sets no search_path, so that PostgreSQL can inline it.';
