create or replace function core.plan_estimate(p_tier text, p_scenario text, p_provider text, p_shape text)
returns table (quantity text, component text, value float8, unit text, formula text, meaning text)
language plpgsql stable parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_values jsonb := core.plan_inputs_of(p_tier, p_scenario, p_provider);
    v_left text[] := array(select q.quantity from core.plan_quantities as q order by q.place);
    v_shape text := coalesce(p_shape, (
        select s.shape from core.plan_shapes as s
        where s.default_from_users <= (v_values ->> 'users')::float8
        order by s.default_from_users desc
        limit 1
    ));
    v_formulas jsonb := (
        select jsonb_object_agg(q.quantity, coalesce(f.formula, q.formula))
        from core.plan_quantities as q
        left join core.plan_shape_formulas as f on f.shape = v_shape and f.quantity = q.quantity
    );
    v_later text[];
    v_formula text;
    v_value float8;
begin
    if not exists (select from core.plan_shapes as s where s.shape = v_shape) then
        perform core.fail('SR018', format('The capacity forecast has no server layout named %s. Choose one from core.plan_shapes.', v_shape));
    end if;
    while cardinality(v_left) > 0 loop
        v_later := '{}';
        foreach quantity in array v_left loop
            v_formula := v_formulas ->> quantity;
            if exists (
                select from regexp_matches(v_formula, '[a-z][a-z0-9_]*', 'g') as n (n)
                where not v_values ? n.n[1] and n.n[1] <> all('{greatest,least,ceil}')
            ) then
                v_later := v_later || quantity;
                continue;
            end if;
            execute 'select (' || regexp_replace(
                v_formula, '\m([a-z][a-z0-9_]*)\M(?!\()', '($1 ->> ''\1'')::float8', 'g') || ')::float8'
            into v_value using v_values;
            v_values := v_values || jsonb_build_object(quantity, v_value);
        end loop;
        if cardinality(v_later) = cardinality(v_left) then
            perform core.fail('SR018', format('These formulas of the capacity forecast use an unknown name or depend on each other: %s. Correct them in core.plan_quantities.', array_to_string(v_later, ', ')));
        end if;
        v_left := v_later;
    end loop;
    return query
    select q.quantity, q.component, (v_values ->> q.quantity)::float8, q.unit, v_formulas ->> q.quantity, q.meaning
    from core.plan_quantities as q
    order by q.place;
end
$$;

comment on function core.plan_estimate(text, text, text, text) is
'Evaluate every quantity of the forecast from the most likely input values, and return it with its formula. `saferoute plan` also reports the uncertainty.';
