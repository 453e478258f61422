-- migration: data
-- Update the planner's default unit costs. Costs that an operator has calibrated or changed stay as they are.
update core.plan_inputs as i set
    low = s.low, likely = s.likely, high = s.high, as_of = '2026-12-31',
    source = 'bench/plan, commit 0eca0ceb, scaled for 1.2 as its README says'
from (
    values
    ('primary_us_a_commit', 1300, 554, 1100, 2220),
    ('primary_us_a_position', 117, 49.7, 99.5, 201),
    ('primary_us_a_walk', 84.5, 0, 46.5, 93),
    ('primary_us_a_write', 3280, 1310, 2620, 5260),
    ('primary_us_a_message', 16800, 6740, 13400, 27000),
    ('standby_us_a_connection', 27.3, 2.74, 5.46, 10.9)
) as s (name, was, low, likely, high)
where i.name = s.name and i.likely = s.was and i.source like 'bench/plan, commit %';
