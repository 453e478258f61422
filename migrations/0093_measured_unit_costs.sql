-- migration: data
-- Update the planner's default unit costs. Costs that an operator has calibrated or changed stay as they are.
update core.plan_inputs as i set low = s.low, likely = s.likely, high = s.high, source = s.source, as_of = s.as_of::date
from (
    values
    ('primary_us_a_commit', 1100, 731, 1460, 2920, 'bench/primary, commit de602e16, on 2 cores, Intel(R) Xeon(R) Processor @ 2.00GHz, 24 GB', '2027-01-01'),
    ('primary_us_a_position', 99.5, 44.6, 89.2, 178, 'bench/primary, commit de602e16, on 2 cores, Intel(R) Xeon(R) Processor @ 2.00GHz, 24 GB', '2027-01-01'),
    ('primary_us_a_walk', 46.5, 9.6, 19.2, 38.4, 'bench/primary, commit de602e16, on 2 cores, Intel(R) Xeon(R) Processor @ 2.00GHz, 24 GB', '2027-01-01'),
    ('primary_us_a_write', 2620, 1960, 3930, 7850, 'bench/primary, commit de602e16, on 2 cores, Intel(R) Xeon(R) Processor @ 2.00GHz, 24 GB', '2027-01-01'),
    ('primary_us_a_message', 13400, 13600, 27300, 54500, 'bench/primary, commit de602e16, on 2 cores, Intel(R) Xeon(R) Processor @ 2.00GHz, 24 GB', '2027-01-01'),
    ('wal_image_bytes_a_walk', 30000, 8570, 17100, 34300, 'bench/primary, commit de602e16, on 2 cores, Intel(R) Xeon(R) Processor @ 2.00GHz, 24 GB', '2027-01-01'),
    ('bytes_a_walk', 1500, 832, 1660, 3330, 'bench/primary, commit de602e16, on 2 cores, Intel(R) Xeon(R) Processor @ 2.00GHz, 24 GB', '2027-01-01'),
    ('bytes_a_watch', 5000, 2660, 5310, 10600, 'bench/primary, commit de602e16, on 2 cores, Intel(R) Xeon(R) Processor @ 2.00GHz, 24 GB', '2027-01-01'),
    ('bytes_a_user', 8000, 3060, 6130, 12300, 'bench/primary, commit de602e16, on 2 cores, Intel(R) Xeon(R) Processor @ 2.00GHz, 24 GB', '2027-01-01'),
    ('standby_us_a_connection', 5.46, 1.79, 3.59, 7.18, 'bench/capacity, commit f6b2c900, on 2 cores, Intel(R) Xeon(R) Processor @ 2.00GHz, 24 GB', '2027-01-01'),
    ('busy_cost_share', 0.43, 1.32, 1.75, 3.07, 'bench/capacity, commit f6b2c900, on 2 cores, Intel(R) Xeon(R) Processor @ 2.00GHz, 24 GB', '2027-01-01')
) as s (name, was, low, likely, high, source, as_of)
where i.name = s.name and i.likely = s.was and i.source not like 'saferoute plan calibrate%';
