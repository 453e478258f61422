create or replace function core.with_walk_notes(p_facts jsonb, p_notes jsonb) returns jsonb
language plpgsql immutable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
declare
    -- Further notes replace only the last one, so that a flood of notes cannot push out hers.
    c_kept constant integer := 10;
    v_notes jsonb := coalesce(p_facts -> 'notes', '[]');
    v_note text;
begin
    for v_note in select jsonb_array_elements_text(p_notes) loop
        if not v_notes ? v_note then
            v_notes := (v_notes - c_kept) || to_jsonb(v_note);
        end if;
    end loop;
    return case when v_notes = '[]' then p_facts else p_facts || jsonb_build_object('notes', v_notes) end;
end
$$;

comment on function core.with_walk_notes(jsonb, jsonb) is
'Returns an alert''s kept_facts with the notes of the array p_notes that it does not have yet.';
grant execute on function core.with_walk_notes(jsonb, jsonb) to saferoute_api, saferoute_tasks;
