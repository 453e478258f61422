create or replace function core.refuse_code(p_user_id uuid) returns json
language sql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
select core.refuse('SR093', (
    select 'Too many wrong codes. Try again in ' || ceil(extract(epoch from core.code_locked_until(s) - clock_timestamp()) / 60) || ' min.'
    from core.alert_settings as s
    where s.user_id = p_user_id
))
$$;

comment on function core.refuse_code(uuid) is
'Returns the error SR093 without raising it, so that the wrong code stays counted. Its details say how long the account''s codes are locked.';
grant execute on function core.refuse_code(uuid) to saferoute_api;
