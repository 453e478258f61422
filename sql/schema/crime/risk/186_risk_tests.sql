create table if not exists core.risk_tests (
    city_id integer primary key references core.cities on delete cascade,
    verdict text not null check (verdict in ('too few crimes', 'chance', 'predicts')),
    held_back daterange,
    top_tenth_share float8,
    kernel_m float8 check ((kernel_m is not null) = (verdict = 'predicts')),
    street_weight float8
);
comment on table core.risk_tests is 'How well each city''s older crimes predicted its newest street violence (core.test_city_risk).';
comment on column core.risk_tests.held_back is 'The days whose crimes were held back; null if there are too few crimes.';
comment on column core.risk_tests.top_tenth_share is 'The share of those days'' street violence that happened on the riskiest tenth of street length.';
comment on column core.risk_tests.kernel_m is 'The kernel width that predicted best, and with which the densities are calculated; null for the default (core.kernel_layers).';
comment on column core.risk_tests.street_weight is 'The weight of all street violence at the time of the test; null if the next refresh must rebuild the city.';
grant select on core.risk_tests to saferoute_api, saferoute_tasks;
