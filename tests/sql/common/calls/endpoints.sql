-- The registry of endpoints.
select plan(2);

select is_empty(
    $$
    select e.endpoint
    from core.endpoints as e
    inner join pg_proc as p on p.proname = e.endpoint and p.pronamespace = 'api'::regnamespace
    where e.class = 'sos' and p.provolatile = 'v' and not e.is_repeatable
    $$,
    'every SOS endpoint that writes is marked as repeatable (idempotent), because the gateway retries it'
);
select is_empty(
    $$
    select e.endpoint
    from core.endpoints as e
    left join pg_proc as p on p.proname = e.endpoint and p.pronamespace = 'api'::regnamespace and p.provolatile = 'v'
    where e.is_repeatable and p.oid is null
    $$,
    'only writing functions are marked as repeatable'
);
