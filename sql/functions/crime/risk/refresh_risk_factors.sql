create or replace function core.refresh_risk_factors(p_city_id integer) returns void
language plpgsql volatile security invoker
set search_path = core, public, pg_temp
set jit = off
set work_mem = '64MB'
as $$
declare
    v_all_scale float8;
    v_street_scale float8;
    v_reference float8;
    v_known_ids bigint[];
    v_step integer;
begin
    select s.all_scale, s.street_scale into v_all_scale, v_street_scale from core.density_scales(p_city_id) as s;

    select
        array_agg(b.edge_id),
        coalesce(nullif(percentile_cont(0.95) within group (order by b.density), 0), nullif(max(b.density), 0))
    into v_known_ids, v_reference
    from (
        select l.edge_id, l.all_density * v_all_scale + l.street_density * v_street_scale as density
        from core.road_links as l
        where l.city_id = p_city_id and l.all_density is not null
    ) as b;

    -- Add the weights of new crime categories to core.city_risk, but keep the stored weights of existing ones. If a
    -- weight has changed, the next refresh must still see the difference, so that it rebuilds the sums.
    update core.city_risk as r
    set
        categories = i.categories || r.categories,
        oldest_period = least(r.oldest_period, i.oldest_period),
        reference_density = v_reference,
        refreshed_at = now()
    from core.city_risk_inputs(p_city_id) as i
    where r.city_id = p_city_id;
    delete from core.risk_factors as f where f.city_id = p_city_id;
    if v_reference is not null then
        v_step := greatest(1, cardinality(v_known_ids) / 2000);
        perform core.write_risk_factors(
            p_city_id, v_all_scale / v_reference, v_street_scale / v_reference,
            array(select k.edge_id from (select unnest(v_known_ids)) as k (edge_id) where k.edge_id % v_step = 0)
        );
    end if;
    perform core.refresh_time_of_day_factors(p_city_id);
end
$$;

comment on function core.refresh_risk_factors(integer) is
'Rebuild a city''s core.risk_factors from its hourly profiles and the densities in core.road_links. A city without known densities gets no rows.';
