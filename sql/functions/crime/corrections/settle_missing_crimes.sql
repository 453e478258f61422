create or replace function core.settle_missing_crimes(p_load core.crime_loads, p_intent text, p_replaced jsonb)
returns text
language plpgsql volatile security invoker
set search_path = core, public, pg_temp
set plan_cache_mode = 'force_custom_plan'
-- Force hash joins, because the statistics lack the imported rows. JIT would compile every plan that still has a loop.
set enable_nestloop = 'off'
set enable_mergejoin = 'off'
set jit = 'off'
set work_mem = '64MB'
as $$
declare
    v_question text;
begin
    delete from core.crime_candidates as c
    using jsonb_to_recordset(p_replaced) as r (source text, period tstzmultirange)
    where c.action in ('removed', 'nearby') and c.reason is null and c.source = r.source and c.published_at <@ r.period;
    delete from core.crime_candidates as c
    using (
        select r.source, unnest(r.held) as source_id from jsonb_to_recordset(p_replaced) as r (source text, held text[])
    ) as h
    where c.action in ('removed', 'nearby') and c.source = h.source and c.source_id = h.source_id;
    if not exists (select from core.crime_candidates as c where c.action in ('removed', 'nearby')) then
        return null;
    end if;

    if p_intent is distinct from 'add' then
        v_question := core.match_edition(p_load);
    end if;
    if p_intent is null and v_question is not null then
        return v_question;
    end if;

    -- Crimes before the file's first row or after its last, but on the same day, go only if the file replaces the day.
    update core.crime_candidates as c
    set action = case when p_intent in ('replace', 'feed') then 'removed' else 'kept' end
    from core.file_periods(p_load) as p
    where c.action = 'nearby' and c.source = p.source and c.published_at <@ p.period;

    if p_intent = 'add' then
        update core.crime_candidates as c set action = 'kept'
        from core.missing_crimes() as m
        where c.action = 'removed' and c.source = m.source and c.source_id = m.source_id and m.fate <> 'corrected';
    elsif p_intent = 'feed' then
        perform core.keep_aged_crimes(p_load);
    elsif p_intent is null then
        perform core.keep_missing_crimes(p_load)
        where exists (select from core.crime_candidates as c where c.action = 'removed');
    end if;

    -- A crime whose row is damaged is in the file. So it is not reported as missing, and no flag removes it.
    if p_load.columns ? 'id' and exists (select from core.crime_candidates as c where c.action = 'rejected') then
        delete from core.crime_candidates as c using core.damaged_ids(p_load) as d
        where (c.action = 'kept' or c.action = 'removed' and p_intent is not null)
            and c.source = d.source and core.publishers_id(c.source_id) = d.id;
    end if;
    update core.crime_files as f set notes = f.notes || core.kept_crimes_in_words(p_load.time_zone)
    where p_intent is null and f.city_id = p_load.city_id and f.file_digest = p_load.file_digest
        and exists (select from core.crime_candidates as c where c.action = 'kept');
    delete from core.crime_candidates as c where c.action in ('kept', 'nearby');
    return null;
end
$$;

comment on function core.settle_missing_crimes(core.crime_loads, text, jsonb) is
'Decides which of the stored crimes that the imported file lacks are removed. Returns the question of '
'core.match_edition if the import cannot go on, and otherwise null. p_intent says what the file is. With "replace", it '
'has all crimes of its period (core.file_periods). With "feed", it has all crimes of its window '
'(core.keep_aged_crimes). With "add", it has further crimes. With null, core.keep_missing_crimes decides. p_replaced '
'lists what the command''s other files have, which therefore stays: the periods that earlier ones have replaced, and '
'the crimes that later ones hold (core.held_crimes).';
