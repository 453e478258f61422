create or replace function core.time_in_named_zone(p_text text, p_time_zone text) returns timestamptz
language plpgsql stable strict parallel safe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_zone text := substring(p_text from '[^ ]+$');
    v_clock timestamp := left(p_text, -length(v_zone))::timestamp;
    v_moment timestamptz := v_clock at time zone v_zone;
begin
    if v_zone in ('utc', 'gmt') or v_zone like '%/%'
        or v_moment at time zone p_time_zone - v_clock between interval '-1 hour' and interval '1 hour' then
        return v_moment;
    end if;
    return null;
end
$$;

comment on function core.time_in_named_zone(text, text) is
'Parses a time that ends with the name or abbreviation of a time zone. Abbreviations are ambiguous (CST is both Chicago and Shanghai), so the function returns null if the abbreviated zone is more than an hour from p_time_zone. Raises an error for an invalid time or an unknown zone.';
