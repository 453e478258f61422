create or replace function core.queue_segment_texts(p_analysis core.route_analyses) returns void
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    -- A queued text waits at most this long for other texts to share its model call.
    v_patience constant interval := '20 seconds';
    v_model core.ai_models;
    v_missing text[];
    v_queued integer;
begin
    select m.* into v_model from core.ai_models_on_offer() as m where not m.is_review;
    if not found then
        return;
    end if;
    v_missing := array(
        select distinct s.cell
        from jsonb_to_recordset(p_analysis.stretches) as s (cell text, figures jsonb)
        -- Use a scalar subquery, because "not exists" would be planned as a join that reads the whole table.
        where s.figures <> '{}' and (
            select true
            from core.segment_texts as o
            where o.cell = s.cell and o.week_part = p_analysis.week_part and o.language = p_analysis.language
                and o.version = core.figures_version(s.figures) and o.model = v_model.model
                and o.prompt_version = v_model.prompt_version and (o.tier = 'standard' or o.state <> 'queued')
        ) is null
    );
    if cardinality(v_missing) = 0 or core.is_ai_budget_spent('analysis') then
        return;
    end if;
    insert into core.segment_texts (
        cell, week_part, language, version, model, prompt_version, is_review, provider, is_stand_in,
        figures, data_period, risk, due_at)
    select distinct on (s.cell)
        s.cell, p_analysis.week_part, p_analysis.language, core.figures_version(s.figures), v_model.model, v_model.prompt_version,
        false, v_model.provider, v_model.is_stand_in, s.figures, p_analysis.data_period, s.risk, clock_timestamp() + v_patience
    from jsonb_to_recordset(p_analysis.stretches) as s (cell text, figures jsonb, risk float8)
    where s.cell = any(v_missing)
    -- Lock rows in a fixed order, so that two transactions that cover the same cells cannot deadlock.
    order by s.cell asc, s.risk desc
    -- "Do update" would lock every existing text. A worker skips locked texts, and would call the model twice.
    on conflict do nothing;
    get diagnostics v_queued = row_count;
    -- If a text is queued for the overnight batch, move it to the standard service tier, which writes it promptly,
    -- because a user is now waiting for it.
    update core.segment_texts as t
    set tier = 'standard', claim_id = null, claimed_until = null, asked_at = clock_timestamp(),
        due_at = clock_timestamp() + v_patience
    where t.cell = any(v_missing) and (t.cell, t.week_part, t.language, t.version, t.model, t.prompt_version) in (
        select o.cell, o.week_part, o.language, o.version, o.model, o.prompt_version
        from jsonb_to_recordset(p_analysis.stretches) as s (cell text, figures jsonb)
        inner join core.segment_texts as o on o.cell = s.cell and o.version = core.figures_version(s.figures)
        where o.cell = any(v_missing) and o.week_part = p_analysis.week_part and o.language = p_analysis.language
            and o.model = v_model.model and o.prompt_version = v_model.prompt_version
            and o.tier = 'batch' and o.state = 'queued'
        order by o.cell
        for update of o
    );
    if found or v_queued > 0 then
        perform core.enqueue_task('default', 'write_texts', '[]');
    end if;
end
$$;

comment on function core.queue_segment_texts(core.route_analyses) is
'Queues a text, for a model to write, about each stretch of an analysed route that has no text about its current crime figures. Concurrent requests that need the same text queue it only once.';
grant execute on function core.queue_segment_texts(core.route_analyses) to saferoute_api;
