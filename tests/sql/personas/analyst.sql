-- The privileges of an analyst, who works on a separate standby.
select plan(9);

select set_eq(
    $$select tests.tables_of('analyst')$$,
    $$select c.oid::regclass::text from pg_class as c where c.relnamespace = 'analytics'::regnamespace and c.relkind = 'v'$$,
    'analysts can read exactly the views of schema analytics'
);
select is_empty(
    $$select f from tests.functions_of('analyst') as f where f not like 'analytics.%' and f not like 'tiles.%'$$,
    'analysts can call only analytics and tile functions'
);
select is_empty($$select tests.powers_of('analyst')$$, 'analysts cannot become another role or create objects');
select ok(
    (
        select 'default_transaction_read_only=on' = any(r.rolconfig) from pg_roles as r
        where r.rolname = 'analyst'
    ),
    'analysts'' transactions are read-only by default'
);

set local session authorization analyst;
select lives_ok($$select * from analytics.crimes_by_cell_month limit 1$$, 'analysts can read crime counts');
select throws_ok($$select * from core.crime_data$$, '42501', null, 'analysts cannot read individual crimes');
select throws_ok($$select * from core.journey_points$$, '42501', null, 'analysts cannot read positions');
select throws_ok($$select api.safe_routes(1, 1, 2, 2)$$, '42501', null, 'analysts cannot call API functions');
select throws_ok($$set role saferoute_owner$$, '42501', null, 'analysts cannot become the owner');
reset session authorization;
