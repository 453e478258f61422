create or replace function core.alarm_kind(p_is_duress boolean, p_cause text) returns text
language sql immutable parallel safe security invoker
as $$
select case when p_is_duress then 'duress' when p_cause = 'sos' then 'sos' else 'watch' end
$$;

comment on function core.alarm_kind(boolean, text) is
'Returns how the page of another alert names an open one: duress, sos or watch. The function sets no search_path, so '
'that PostgreSQL can inline it.';
