create or replace function core.is_public_crime(p_name text) returns boolean
language plpgsql stable strict parallel safe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_amount constant text := '[$£€₹] ?\d[\d,.]*';
    v_phrases constant jsonb := core.public_crime_phrases();
    v_words text[];
begin
    -- A very long name is a narrative, which may say anything.
    if length(p_name) > 300 or p_name <> core.unmarked_name(p_name) or core.speaks_of_private_life(p_name) then
        return false;
    end if;
    v_words := core.crime_words(regexp_replace(p_name, v_amount, ' dollar ', 'g'));
    -- In "Assault FV" or "Roubo (Lei 11.340)", the word that we do not know says that it happened in a family.
    return (
        select coalesce(bool_or(p.is_offence) and v_words <@ array_agg(w.word), false)
        from jsonb_to_recordset(v_phrases) as p (words text[], is_offence boolean)
        cross join unnest(p.words) as w (word)
        where p.words <@ v_words
    );
end
$$;

comment on function core.is_public_crime(text) is
'Decides whether a publisher''s name for a crime is one whose place is no secret: it must name a public offence, and '
'every word must be known to be harmless. The category does not count, so that mapping a name reveals nothing. The '
'answers are stored in core.public_crime_names, so a change to this function or to its words needs a migration that '
'calls core.rejudge_crime_names.';
