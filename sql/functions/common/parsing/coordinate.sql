create or replace function core.coordinate(p_text text, p_is_degrees boolean, p_thousands text default null) returns float8
language sql immutable parallel safe security invoker
-- Do not declare this function STRICT, because PostgreSQL does not inline a strict function whose body is a CASE.
as $$
select case
    -- Limit the number of digits outside the regular expression. A bounded repetition such as \d{0,20} makes the match
    -- ten times slower.
    when p_text ~ '^[-+]?[0-9]+\.?[0-9]*$' and octet_length(p_text) <= 30 and strpos(p_text || '.', '.') <= 10
        and (strpos(p_thousands, '.') > 0) is not true then p_text::float8
    else core.rewritten_number(p_text, p_is_degrees, p_thousands)
end
$$;

comment on function core.coordinate(text, boolean, text) is
'Parses a coordinate from a file. Returns null if the text is not a number or is ambiguous. p_thousands comes from core.thousands_marks. The function sets no search_path, so that PostgreSQL can inline it.';
