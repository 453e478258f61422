create or replace function core.shift_hours(p_text text) returns int4range
language sql immutable parallel safe security invoker
-- Do not declare this function STRICT, because PostgreSQL does not inline a strict function whose body is a CASE.
as $$
select case regexp_replace(lower(p_text), '^(a|à|de|pela|en la|por la) | shift$', '', 'g')
    when 'day' then int4range(7, 15)
    when 'evening' then int4range(15, 23)
    when 'midnight' then int4range(23, 31)
    when 'night' then int4range(22, 30)
    when 'morning' then int4range(6, 12)
    when 'afternoon' then int4range(12, 18)
    when 'jour' then int4range(8, 16)
    when 'soir' then int4range(16, 24)
    when 'nuit' then int4range(0, 8)
    when 'madrugada' then int4range(0, 6)
    when 'mañana' then int4range(6, 12)
    when 'manhã' then int4range(6, 12)
    when 'tarde' then int4range(12, 18)
    when 'noche' then int4range(18, 24)
    when 'noite' then int4range(18, 24)
end
$$;

comment on function core.shift_hours(text) is
'Returns the hours that a named police shift or part of the day covers, or null for other texts. Hours of 24 and above are on the next day, so 25 means 01:00. The function sets no search_path, so that PostgreSQL can inline it.';
