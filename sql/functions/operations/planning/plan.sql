create or replace function ops.plan(
    p_tier text, p_scenario text default 'ordinary-day', p_provider text default 'aws', p_shape text default null
)
returns table (quantity text, component text, value float8, unit text, formula text, meaning text)
language sql stable parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
select * from core.plan_estimate(p_tier, p_scenario, p_provider, p_shape)
$$;

comment on function ops.plan(text, text, text, text) is
'Estimate the resources that a number of users (the tier) needs in the busiest hour of a scenario, and the monthly cost, from the most likely input values. Example: select * from ops.plan(''100k'', ''new-years-eve''). p_shape is the kind of deployment: one-server, managed or cluster. Its default depends on the tier (see core.plan_shapes). Edit core.plan_inputs to match your own users.';
grant execute on function ops.plan(text, text, text, text) to operator;
