create or replace function core.analysis_summary(p_analysis core.route_analyses) returns json
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
-- This is PL/pgSQL so that the query plan is cached.
declare
    v_words constant jsonb := core.analysis_words(p_analysis.language);
    v_until constant timestamptz := upper(p_analysis.data_period);
    -- Stop reporting the state "writing" once the missing texts have been queued for this long, because the model
    -- provider is then down or too slow to wait for.
    v_patience constant interval := '2 minutes';
begin
    return (
        with stretches as (
            select s.*, core.figures_version(s.figures) as version
            from jsonb_to_recordset(p_analysis.stretches)
                as s (from_m float8, to_m float8, cell text, risk float8, covered_share float8, figures jsonb,
                    isolated_m float8, isolation_reason text, is_dark boolean)
        ),

        written as (
            select s.*, t.findings, t.written_by, t.provider, t.is_stand_in, t.written_at,
                t.figures as text_figures, t.data_period as text_period,
                t.version <> s.version as is_older,
                coalesce(s.figures <> '{}', false) and t.version is distinct from s.version as is_missing
            from stretches as s
            left join lateral (
                select o.*
                from core.segment_texts as o
                where o.cell = s.cell and o.week_part = p_analysis.week_part and o.language = p_analysis.language
                    and o.state = 'ready' and s.figures <> '{}'
                    -- Skip a text whose findings have no "kind" field. An earlier release stored those findings as free
                    -- text, without checking the numbers in them.
                    and coalesce(o.findings -> 0 ? 'kind', true)
                -- Prefer a text about the current crime figures to one about older figures. Then prefer a text that has
                -- findings, then the stronger model's review, and then the newest text.
                order by o.version = s.version desc, o.findings <> '[]' desc, o.is_review desc, o.written_at desc
                limit 1
            ) as t on true
        ),

        missing as (
            select case
                when not bool_or(w.is_missing) then null
                when core.is_ai_budget_spent('analysis') then 'budget'
                when exists (select from core.ai_models_on_offer() as m where not m.is_review) and exists (
                    select
                    from written as o
                    inner join core.segment_texts as q
                        on q.cell = o.cell and q.week_part = p_analysis.week_part and q.language = p_analysis.language
                            and q.version = o.version
                    where o.is_missing and q.state = 'queued' and q.asked_at > clock_timestamp() - v_patience
                ) then 'writing'
                else 'off'
            end as reason
            from written as w
        )

        select json_build_object(
            'analysis_id', p_analysis.analysis_id,
            'state', case when m.reason is null then 'ready' when m.reason = 'writing' then 'writing' else 'figures' end,
            'notice', nullif(concat_ws(' ',
                v_words ->> m.reason,
                case when bool_or(w.is_stand_in and w.findings <> '[]') then v_words ->> 'stand_in' end
            ), ''),
            'language', p_analysis.language,
            'hours', v_words ->> ('hours_' || p_analysis.week_part),
            'is_dark', bool_or(w.is_dark),
            'data_from', lower(p_analysis.data_period),
            'data_until', v_until,
            'stretches', json_agg(json_build_object(
                'from_m', w.from_m,
                'to_m', w.to_m,
                'risk', w.risk,
                'covered_share', w.covered_share,
                'isolated_m', w.isolated_m,
                'isolation_reason', w.isolation_reason,
                'text', concat_ws(' ', coalesce(
                    (select string_agg(f.f ->> 'text', ' ' order by f.i) from jsonb_array_elements(w.findings) with ordinality as f (f, i)),
                    core.figures_in_words(w.figures, p_analysis.week_part, p_analysis.data_period, v_words)
                ), core.isolation_in_words(w.isolated_m, w.isolation_reason, w.is_dark, v_words)),
                'findings', coalesce(w.findings, '[]'),
                'figures', case when w.findings <> '[]' then w.text_figures else w.figures end,
                'written_by', case when w.findings <> '[]' then json_build_object(
                    'model', w.written_by, 'provider', w.provider, 'is_stand_in', w.is_stand_in, 'at', w.written_at,
                    'is_about_older_data', w.is_older,
                    'data_until', case when w.is_older then upper(w.text_period) else v_until end) end
            ) order by w.from_m)
        )
        from written as w cross join missing as m
        group by m.reason
    );
end
$$;

comment on function core.analysis_summary(core.route_analyses) is
'Returns a route analysis as the user who requested it sees it. Its state is "writing" while a model is writing texts, "ready" when all texts exist, or "figures" if texts are missing and no model is writing them. Each stretch of the route has a text about its crimes and isolation, its findings, and the crime figures behind them. written_by names the model that wrote the text, or is null if the text was built from the figures alone.';
grant execute on function core.analysis_summary(core.route_analyses) to saferoute_api;
