create or replace function core.set_walk_note(p_user_id uuid, p_journey_id uuid, p_note text, p_now timestamptz) returns json
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_watch core.watches := core.own_watch(p_user_id, p_journey_id);
    v_note text := nullif(btrim(p_note, e' \t\r\n'), '');
    -- Once something is wrong, somebody else may hold the phone. The sweep may not have noticed it yet.
    v_is_kept constant boolean := core.walk_was_late(v_watch) or ((core.next_concern(v_watch)).due_at <= p_now) is true
        or core.shows_open_alert(p_user_id, null);
begin
    if length(v_note) > 200 then
        perform core.fail('SR018', format('note must have at most 200 characters, not %s.', length(v_note)));
    end if;
    v_note := core.filtered_text(p_user_id, v_note);
    if v_note is not distinct from v_watch.note then
        return core.watch_summary(v_watch);
    end if;
    if v_is_kept and v_watch.note is not null and v_watch.note <> all(coalesce(v_watch.kept_notes, '{}')) then
        -- Keep the first ten, so that a flood of notes cannot push out hers.
        v_watch.kept_notes := (v_watch.kept_notes || v_watch.note)[:10];
    end if;
    v_watch.note := v_note;
    v_watch := core.store_watch(core.note_journey_event(v_watch, 'settings', null, 'note', null, p_now));
    update core.alerts as a set kept_facts = core.with_walk_notes(a.kept_facts, to_jsonb(v_watch.kept_notes || v_note))
    where a.user_id = p_user_id and a.ended_at is null;
    return core.watch_summary(v_watch);
end
$$;

comment on function core.set_walk_note(uuid, uuid, text, timestamptz) is
'Sets or removes the note of a watched walk, and adds it to the walker''s open alerts, hidden ones included. An alert never loses a note. Raises SR018 if the note is too long.';
grant execute on function core.set_walk_note(uuid, uuid, text, timestamptz) to saferoute_api;
