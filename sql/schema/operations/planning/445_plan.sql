-- Capacity forecasts. Assumptions, formulas and scenarios are rows, so that every figure of a forecast can be traced.
-- `saferoute plan` samples from the inputs' ranges, and core.plan_estimate evaluates the same formulas with the
-- likeliest values.
create table if not exists core.plan_inputs (
    name text primary key check (name ~ '^[a-z][a-z0-9_]*$'),
    low float8 not null,
    likely float8 not null,
    high float8 not null,
    unit text not null,
    meaning text not null,
    source text not null,
    as_of date not null,
    is_measured boolean not null default false,
    check (low >= 0 and low <= likely and likely <= high)
);
comment on table core.plan_inputs is 'Assumptions of capacity forecasts. Edit the rows to match what you know about your users.';
comment on column core.plan_inputs.low is 'The lowest plausible value.';
comment on column core.plan_inputs.likely is 'The likeliest value.';
comment on column core.plan_inputs.high is 'The highest plausible value.';
comment on column core.plan_inputs.source is 'The source of the value, or a note that it is an assumption.';
comment on column core.plan_inputs.as_of is 'When the value was looked up or measured.';
comment on column core.plan_inputs.is_measured is 'Whether the input is a measured unit cost of this software, rather than an assumption. `saferoute plan calibrate` measures these inputs again.';

create table if not exists core.plan_tiers (
    tier text primary key check (tier ~ '^[0-9]+[kM]?$'),
    users float8 not null unique check (users > 0)
);
comment on table core.plan_tiers is 'The sizes for which forecasts are made, in monthly active users.';

create table if not exists core.plan_scenarios (
    scenario text primary key check (scenario ~ '^[a-z][a-z0-9-]*$'),
    busiest_hour smallint not null check (busiest_hour between 0 and 167),
    meaning text not null,
    source text not null
);
comment on table core.plan_scenarios is 'Scenarios of capacity forecasts, such as New Year''s Eve.';
comment on column core.plan_scenarios.busiest_hour is 'The scenario''s busiest hour of the week, counted from Monday 00:00.';

create table if not exists core.plan_factors (
    scenario text not null references core.plan_scenarios on update cascade on delete cascade,
    input text not null references core.plan_inputs on update cascade on delete cascade,
    low float8 not null,
    likely float8 not null,
    high float8 not null,
    primary key (scenario, input),
    check (low >= 0 and low <= likely and likely <= high)
);
comment on table core.plan_factors is 'The factors by which each scenario multiplies the inputs of a forecast.';
create index if not exists plan_factors_input on core.plan_factors (input);

create table if not exists core.plan_hours (
    week_hour smallint primary key check (week_hour between 0 and 167),
    share float8 not null check (share >= 0)
);
comment on table core.plan_hours is 'The distribution of walks over the week: the share that begins in each hour, counted from Monday 00:00.';

create table if not exists core.plan_quantities (
    quantity text primary key check (quantity ~ '^[a-z][a-z0-9_]*$'),
    place smallint not null unique,
    component text not null,
    unit text not null,
    formula text not null
    check (
        formula ~ '^[a-z0-9_ .+*/(),-]+$' and formula !~ '\m(?!(greatest|least|ceil)\()[a-z_][a-z0-9_]* *\('
    ),
    meaning text not null
);
comment on table core.plan_quantities is 'Formulas of capacity forecasts.';
comment on column core.plan_quantities.place is 'The quantity''s position in the output.';
comment on column core.plan_quantities.component is 'The group to which the quantity belongs, such as people, traffic, API, database or money.';
comment on column core.plan_quantities.formula is 'An arithmetic expression of names, numbers, + - * /, parentheses, greatest, least and ceil. A name may be an input, another quantity, users (the number of users) or peak_share (the busiest hour''s walks divided by an average day''s).';

create table if not exists core.plan_calibrations (
    calibrated_at timestamptz primary key default now(),
    machine text not null,
    commit_id text not null,
    runs jsonb not null
);
comment on table core.plan_calibrations is 'Measurements of unit costs by `saferoute plan calibrate`. The measured inputs are based on the newest one.';
comment on column core.plan_calibrations.machine is 'Cores, processor and memory.';
comment on column core.plan_calibrations.commit_id is 'The commit that was measured, followed by + if there were uncommitted changes.';
comment on column core.plan_calibrations.runs is 'For each benchmark run, the load that was applied and the measurements. The load is expressed in the quantities of core.plan_quantities.';
insert into core.plan_tiers (tier, users) values
('1k', 1e3), ('10k', 1e4), ('100k', 1e5), ('1M', 1e6), ('10M', 1e7)
on conflict (tier) do nothing;
