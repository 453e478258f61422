create or replace function core.clock_of(p_time text) returns text
language sql immutable parallel safe security invoker
-- Do not declare this function STRICT, because PostgreSQL does not inline a strict function whose body is a CASE.
as $$
select case
    -- A third colon is part of the date, unless it is that of an offset such as +00:00.
    when strpos(p_time, ':') > 2 and (p_time not like '%:%:%:%' or p_time like '____-__-_____:%') then ltrim(substr(p_time, strpos(p_time, ':') - 2), ' T')
    when p_time ~ '^\d{4}-\d\d' then null
    else substring(core.usual_time(p_time) from '[^ T]*:.*')
end
$$;

comment on function core.clock_of(text) is
'Returns the time-of-day part of a timestamp as the file writes it, including its zone, or null if there is none. The function sets no search_path, so that PostgreSQL can inline it.';
