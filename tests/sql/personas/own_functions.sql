-- A function that a DBA adds to schema api needs an explicit grant, whoever creates it and however it gets there.
select plan(6);

create function api.plain() returns integer return 1;
select ok(not has_function_privilege('web_anon', 'api.plain()', 'execute'), 'a superuser''s function is closed');
grant execute on function api.plain() to public;
create or replace function api.plain() returns integer return 2;
select ok(has_function_privilege('web_anon', 'api.plain()', 'execute'), 'a grant outlasts a new version');

create function public.moved() returns integer return 1;
select ok(has_function_privilege('web_anon', 'public.moved()', 'execute'), 'other schemas keep PostgreSQL''s default');
alter function public.moved() set schema api;
select ok(not has_function_privilege('web_anon', 'api.moved()', 'execute'), 'a function that is moved in is closed');

create role second_dba;
grant usage, create on schema api to second_dba;
set local role second_dba;
alter default privileges in schema api grant execute on functions to authenticated;
create function api.for_members() returns integer return 1;
reset role;
select ok(not has_function_privilege('web_anon', 'api.for_members()', 'execute'), 'another role''s function is closed');
select ok(has_function_privilege('authenticated', 'api.for_members()', 'execute'), 'but keeps its default grants');
