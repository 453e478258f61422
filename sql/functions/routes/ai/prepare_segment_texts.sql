create or replace function core.prepare_segment_texts(p_city core.cities, p_limit integer) returns integer
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_since constant timestamptz := clock_timestamp() - interval '1 day';
    v_period constant tstzrange := core.figures_period(p_city.city_id);
    v_as_of constant timestamptz := (select r.refreshed_at from core.city_risk as r where r.city_id = p_city.city_id);
    v_busiest constant jsonb := (
        select jsonb_agg(b)
        from (
            select s.cell, a.language, count(distinct a.analysis_id) as walks, avg(s.risk) as risk
            from core.route_analyses as a
            cross join lateral jsonb_to_recordset(a.stretches) as s (cell text, risk float8, covered_share float8)
            where a.city_id = p_city.city_id and a.asked_at > v_since and s.covered_share > 0
            group by s.cell, a.language
            order by count(distinct a.analysis_id) desc, s.cell
            limit p_limit
        ) as b
    );
    v_queued integer;
begin
    if v_busiest is null or v_period is null or v_as_of is null then
        return 0;
    end if;
    perform core.cache_cell_figures(p_city, array_agg(b.cell), p.week_part, v_period, v_as_of)
    from generate_series(1, 6) as p (week_part)
    cross join (select distinct b.cell from jsonb_to_recordset(v_busiest) as b (cell text)) as b
    left join core.cell_figures_kept as k
        on k.city_id = p_city.city_id and k.cell = b.cell and k.week_part = p.week_part and k.as_of = v_as_of
    where k.cell is null
    group by p.week_part;
    insert into core.segment_texts (
        cell, week_part, language, version, model, prompt_version, is_review, provider, is_stand_in,
        figures, data_period, risk, tier, due_at)
    select
        k.cell, k.week_part, b.language, core.figures_version(k.figures), m.model, m.prompt_version, false, m.provider, m.is_stand_in,
        k.figures, v_period, b.risk, 'batch', clock_timestamp()
    from jsonb_to_recordset(v_busiest) as b (cell text, language text, walks bigint, risk float8)
    inner join core.cell_figures_kept as k
        on k.city_id = p_city.city_id and k.cell = b.cell and k.as_of = v_as_of and k.figures <> '{}'
    cross join core.ai_models_on_offer() as m
    where not m.is_review and not exists (
        select from core.segment_texts as t
        where t.cell = k.cell and t.week_part = k.week_part and t.language = b.language
            and t.version = core.figures_version(k.figures) and t.model = m.model and t.prompt_version = m.prompt_version
    )
    order by b.walks desc, k.cell, k.week_part
    limit p_limit
    on conflict do nothing;
    get diagnostics v_queued = row_count;
    return v_queued;
end
$$;

comment on function core.prepare_segment_texts(core.cities, integer) is
'Queues up to p_limit route analysis texts for a model to write in the overnight batch, and returns how many it queued. It picks the cells that occur most often in the routes analysed during the last 24 hours. Each cell gets texts for all parts of the week, in the languages that users requested.';
grant execute on function core.prepare_segment_texts(core.cities, integer) to saferoute_tasks;
