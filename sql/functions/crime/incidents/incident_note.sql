create or replace function core.incident_note(p_note text) returns text
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_longest constant integer := 500;
    -- Remove control characters, which could manipulate a moderator's terminal, and direction marks, which could
    -- display text other than what was written.
    v_note constant text := btrim(
        regexp_replace(p_note, '[\u0001-\u0009\u000B-\u001F\u007F-\u009F\u200E\u200F\u2028-\u202E\u2066-\u2069]+', ' ', 'g'), E' \n'
    );
begin
    if length(v_note) > v_longest then
        perform core.fail('SR018', format('note has %s characters. Shorten it to at most %s.', length(v_note), v_longest));
    end if;
    return nullif(v_note, '');
end
$$;

comment on function core.incident_note(text) is
'Returns a note in its stored form, which is the text as written, including any markup, without control characters. Returns null if nothing is left. Raises SR018 if it has more than 500 characters.';
grant execute on function core.incident_note(text) to saferoute_api;
