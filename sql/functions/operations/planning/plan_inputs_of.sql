create or replace function core.plan_inputs_of(p_tier text, p_scenario text, p_provider text) returns jsonb
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_users float8 := (select t.users from core.plan_tiers as t where t.tier = p_tier);
    v_hour integer := (select s.busiest_hour from core.plan_scenarios as s where s.scenario = p_scenario);
begin
    if v_users is null or v_hour is null then
        perform core.fail('SR018', format('The capacity forecast has no tier %s or no scenario %s. Choose from core.plan_tiers and core.plan_scenarios.', p_tier, p_scenario));
    end if;
    return (
        select jsonb_object_agg(i.name, i.likely * coalesce(f.likely, 1))
            -- Monthly figures use the values of an ordinary day.
            || jsonb_object_agg(i.name || '_usually', i.likely)
        from core.plan_assumptions as i
        left join core.plan_factors as f on f.scenario = p_scenario and f.input = i.name
    ) || (
        select jsonb_object_agg(p.item, p.price) from core.plan_city_prices() as p
    ) || (
        select jsonb_object_agg(p.item, p.price) from core.plan_prices_on(current_date) as p where p.provider in (p_provider, '*')
    ) || jsonb_build_object(
        'users', v_users,
        'peak_share', (
            select 7 * max(h.share) filter (where h.week_hour = v_hour) / sum(h.share)
            from core.plan_hours as h
        )
    );
end
$$;

comment on function core.plan_inputs_of(text, text, text) is
'Returns the most likely values of the variables in the formulas of core.plan_quantities: each input under the scenario, each input on an ordinary day (suffix _usually), the provider''s prices, users, and peak_share. peak_share is the number of walks that begin in the busiest hour divided by those of an average day.';
