create or replace function core.with_emergency_number(p_body text, p_channel text, p_number text) returns text
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
declare
    -- Text-to-speech would read 911 as nine hundred and eleven.
    v_number constant text := case p_channel when 'voice' then regexp_replace(p_number, '(\d)(?=\d)', '\1 ', 'g') else p_number end;
begin
    return coalesce((
        select replace(p_body, e.phrase, format('%s (%s)', e.phrase, v_number)) from core.emergency_phrases as e
        where v_number is not null and strpos(p_body, e.phrase) > 0
        order by length(e.phrase) desc
        limit 1
    ), p_body);
end
$$;

comment on function core.with_emergency_number(text, text, text) is
'Returns a template''s body with the number after its phrase of core.emergency_phrases. The body is unchanged if it has no such phrase, or if the number is null.';
grant execute on function core.with_emergency_number(text, text, text) to saferoute_tasks;
