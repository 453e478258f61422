-- Tests the constraints on rate limits, and who may change them. A limit applies to a class of endpoints, and counts
-- the requests per subject, such as a user or an IP address.
select plan(16);

select set_eq(
    $$select c.class from core.endpoint_classes as c where not exists (select from core.rate_limits as r where r.class = c.class)$$,
    '{sos}'::text[], 'by default every class except sos is limited'
);
select throws_ok(
    $$insert into core.rate_limits values ('sos', 'ip', null, 1, 60)$$,
    '23514', null, 'a limit for the sos class cannot be inserted'
);
select throws_ok($$update core.rate_limits set class = 'sos'$$, '23514', null, 'an existing limit cannot be moved to the sos class');
select set_eq(
    $$select class from core.rate_limits where is_hard$$, '{sign_in,sign_up,codes}'::text[],
    'only the classes sign_in, sign_up and codes have hard (exactly counted) limits'
);
select throws_ok(
    $$insert into core.rate_limits values ('reads', 'ip', null, 5, 60)$$, '23505', null, 'a second limit for the same class and subject is rejected'
);
select throws_ok(
    $$insert into core.rate_limits values ('reads', 'host', null, 5, 60)$$, '23514', null, 'an unknown subject is rejected'
);
select throws_ok(
    $$insert into core.rate_limits values ('nosuch', 'ip', null, 5, 60)$$, '23503', null, 'an unknown class is rejected'
);
select throws_ok($$update core.rate_limits set amount = 0 where class = 'reads'$$, '23514', null, 'an amount of 0 is rejected');
select throws_ok($$update core.rate_limits set window_s = 0 where class = 'reads'$$, '23514', null, 'a window of 0 is rejected');
select throws_ok(
    $$update core.rate_limits set is_hard = true, amount = 1001 where class = 'reads'$$,
    '23514', null, 'a hard limit above 1,000 is rejected, because a hard limit stores the time of each request'
);
select throws_ok(
    $$insert into core.rate_limits values ('reads', 'address', null, 5, 60)$$, '23514', null, 'the class "reads" cannot be limited per phone number or e-mail address'
);
select throws_ok(
    $$insert into core.rate_limits values ('reads', 'user', gen_random_uuid(), 5, 60)$$,
    '23514', null, 'a limit for one particular user is rejected, because only API keys can have individual limits'
);
select throws_ok(
    $$insert into core.rate_limits values ('reads', 'api_key', gen_random_uuid(), 5, 60)$$,
    '23503', null, 'a limit for an unknown API key is rejected'
);

select set_eq(
    $$select r.rolname::text from pg_roles as r
      where r.rolname in ('web_anon', 'authenticated', 'integrator', 'authenticator', 'saferoute_api', 'worker', 'analyst', 'operator')
      and (has_table_privilege(r.rolname, 'core.rate_limits', 'select, insert, update, delete')
          or has_table_privilege(r.rolname, 'ops.rate_limits', 'select, insert, update, delete'))$$,
    '{authenticator,operator}'::text[], 'only the API''s login and operators can access the limits'
);
select ok(
    not has_table_privilege('authenticator', 'core.rate_limits', 'insert, update, delete'), 'the API cannot change limits'
);
set local role operator;
select lives_ok(
    $$update ops.rate_limits set amount = 300 where (class, subject) = ('routes', 'user')$$, 'an operator can change limits'
);
