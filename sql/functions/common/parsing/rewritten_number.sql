create or replace function core.rewritten_number(p_text text, p_is_degrees boolean, p_thousands text) returns float8
language plpgsql immutable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
declare
    -- Convert typographic minus signs and apostrophes to ASCII, and remove degree signs and the spaces that separate
    -- thousands.
    v_text text := upper(translate(p_text, E'\u2212\u2013\u2019 \u00a0\u2009\u202f\u00b0\u00ba', '--'''));
    v_side text := substring(v_text from '^[NSEW]|[NSEW]$');
begin
    if p_is_degrees and p_text ~ '\d\s+\d' then
        return null; -- Reject "51 30", which means degrees and minutes and would otherwise be read as 5130.
    elsif v_side is not null then
        v_text := btrim(v_text, v_side);
        if v_text !~ '^[\d.,]+$' then
            return null;
        end if;
        v_text := case when v_side in ('S', 'W') then '-' else '' end || v_text;
    end if;
    return case
        when length(v_text) > 40 or v_text !~ '\d' or v_text !~ '^[-+]?[\d.,'']+(E[-+]?\d\d?)?$' then null
        -- In a projected system, only the whole column shows whether 394,964 has decimals or thousands.
        when v_text ~ ('^[-+]?[1-9]\d{0,2}[' || nullif(p_thousands, '') || ']\d{3}$') then translate(v_text, '.,', '')::float8
        when v_text ~ '^[-+]?[1-9]\d{0,2},\d{3}$' and not p_is_degrees and p_thousands is null then null
        when v_text ~ '^[-+]?\d*[.,]?\d*(E|$)' then replace(v_text, ',', '.')::float8
        when v_text ~ '^[-+]?\d{1,3}(,\d\d)*([,'']\d{3})+(\.\d*)?$' then translate(v_text, ',''', '')::float8
        when v_text ~ '^[-+]?\d{1,3}([.'']\d{3})+(,\d*)?$' then replace(translate(v_text, '.''', ''), ',', '.')::float8
    end;
end
$$;

comment on function core.rewritten_number(text, boolean, text) is
'Parses a coordinate that is not a plain decimal number: one with a decimal comma, an exponent, thousands separators, a degree sign, or N, S, E or W. Returns null if it is not a number or is ambiguous.';
