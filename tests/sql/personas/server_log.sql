-- A DBA may log slow statements. Their parameters hold positions, phone numbers and texted codes.
select plan(3);

create temporary view logins as
select
    rolname::text,
    coalesce(rolconfig, '{}') as settings
from pg_roles
where rolcanlogin and not rolsuper and has_database_privilege(oid, current_database(), 'connect');

select bag_has('select rolname from logins', $$values ('authenticator'), ('worker')$$, 'the catalogue has our logins');
select is_empty(
    $$select rolname from logins where 'log_parameter_max_length=0' <> all(settings)$$, 'no role logs parameters'
);
select is_empty(
    $$select rolname from logins
    where rolname in ('authenticator', 'worker') and not settings @> '{log_min_messages=log,log_error_verbosity=terse}'$$,
    'the roles that handle people''s texts log no errors, which may quote them'
);
