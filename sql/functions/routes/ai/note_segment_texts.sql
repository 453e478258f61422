create or replace function tasks.note_segment_texts(p_claim_id uuid, p_answer jsonb, p_written_by text) returns json
language plpgsql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
declare
    -- Delay each review (the stronger model's check of a text) by this long. That is longer than a burst of texts takes
    -- to write, so the reviews of those texts can share one model call.
    v_patience constant interval := '30 seconds';
    v_one_in constant integer := 8;
    v_model constant text := (select t.model from core.segment_texts as t where t.claim_id = p_claim_id limit 1);
    v_words constant jsonb := core.analysis_words((select t.language from core.segment_texts as t where t.claim_id = p_claim_id limit 1));
    v_written integer;
    v_dropped integer;
    v_reviews integer;
    v_missing integer;
begin
    -- Lock rows in the same order as core.queue_segment_texts, to avoid a deadlock.
    perform from core.segment_texts as t where t.claim_id = p_claim_id order by t.cell, t.week_part for update;
    with answers as (
        select distinct on (a.a ->> 'segment')
            a.a ->> 'segment' as segment, a.a -> 'findings' as findings,
            array_position('{low,medium,high}', a.a ->> 'judgement') - 1 as judgement
        from jsonb_array_elements(case jsonb_typeof(p_answer -> 'segments') when 'array' then p_answer -> 'segments' else '[]' end)
            with ordinality as a (a, i)
        where jsonb_typeof(a.a -> 'findings') = 'array' and a.a ->> 'judgement' in ('low', 'medium', 'high')
        order by a.a ->> 'segment', a.i
    ),

    written as (
        update core.segment_texts as t
        set state = 'ready', findings = core.checked_findings(a.findings, t.figures, v_words), judgement = a.judgement,
            dropped = least(jsonb_array_length(a.findings), 1000) - jsonb_array_length(core.checked_findings(a.findings, t.figures, v_words)),
            written_at = clock_timestamp(), written_by = left(p_written_by, 200), claim_id = null, claimed_until = null, error = null
        from answers as a
        where t.claim_id = p_claim_id and t.state = 'queued' and a.segment = t.number_in_claim::text
        returning t.*
    ),

    reviews as (
        insert into core.segment_texts (
            cell, week_part, language, version, model, prompt_version, is_review, provider, is_stand_in,
            figures, data_period, risk, tier, due_at)
        select d.cell, d.week_part, d.language, d.version, d.model, d.prompt_version, true, d.provider, d.is_stand_in,
            d.figures, d.data_period, d.risk, d.tier, clock_timestamp() + v_patience
        from (
            select w.cell, w.week_part, w.language, w.version, m.model, m.prompt_version, m.provider, m.is_stand_in,
                w.figures, w.data_period, w.risk, w.tier
            from written as w
            inner join core.ai_models_on_offer() as m on m.is_review and m.model <> w.model
            -- Count the levels by which the model's judgement (low, medium or high) differs from the computed risk.
            -- That risk is low below 0.3, high from 0.6, and medium in between.
            cross join lateral (select abs(w.judgement - width_bucket(w.risk, '{0.3,0.6}'::float8[])) as steps) as difference
            where not w.is_review and exists (
                select from core.review_rules as r where w.risk >= r.min_risk and difference.steps >= r.min_difference
            )
            order by difference.steps desc, w.risk desc
            -- Limit the cost: the strong model reviews at most one text in eight.
            limit (select greatest(1, count(*) / v_one_in) from written)
        ) as d
        order by d.cell, d.week_part
        on conflict do nothing
        returning 1
    )

    select (select count(*) from written), (select sum(w.dropped) from written as w), (select count(*) from reviews)
    into v_written, v_dropped, v_reviews;
    if v_written > 0 then
        update core.ai_models as m
        set error = null, closed_until = null
        where m.model = v_model and m.error is not null;
    end if;
    v_missing := core.put_back_segment_texts(p_claim_id, 'the model left it out', '5 seconds', true);
    return json_build_object('written', v_written, 'dropped', coalesce(v_dropped, 0), 'missing', v_missing, 'reviews', v_reviews);
end
$$;

comment on function tasks.note_segment_texts(uuid, jsonb, text) is
'Stores a model''s response for the texts of one claim (see tasks.claim_segment_texts). The response has the form {"segments": [{"segment": 1, "judgement": "low|medium|high", "findings": [{"kind", "about"}]}]}. Findings that core.checked_findings rejects are dropped and counted. Texts that match core.review_rules are queued for review by the strong model (at most one text in eight). Texts missing from the response are requeued. Returns the numbers of texts written, missing and queued for review, and of findings dropped.';
alter function tasks.note_segment_texts(uuid, jsonb, text) owner to saferoute_tasks;
grant execute on function tasks.note_segment_texts(uuid, jsonb, text) to worker;
