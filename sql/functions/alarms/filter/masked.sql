create or replace function core.masked(p_text text, p_codes core.possible_code[]) returns text
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_span int4range;
begin
    -- From right to left, the places of the remaining codes stay valid.
    for v_span in select s from unnest((select range_agg(c.span) from unnest(p_codes) as c)) as s order by s desc loop
        p_text := overlay(p_text placing '****' from lower(v_span) for upper(v_span) - lower(v_span));
    end loop;
    return p_text;
end
$$;

comment on function core.masked(text, core.possible_code[]) is
'Returns a text with **** in place of each of these codes. Codes that overlap are masked once, as a whole.';
grant execute on function core.masked(text, core.possible_code[]) to saferoute_api, saferoute_tasks;
