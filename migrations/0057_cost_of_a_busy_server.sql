-- migration: data
-- Update the planner's default cost of calls on a busy server, unless an operator has changed it.
update core.plan_inputs set
    low = 0.32, likely = 0.43, high = 0.76, as_of = '2026-12-27',
    source = 'fitted to bench/capacity, at 130,000 users on two cores'
where name = 'busy_cost_share' and low = 0.3 and likely = 0.4 and high = 0.7 and source like 'fitted to bench/capacity%';
