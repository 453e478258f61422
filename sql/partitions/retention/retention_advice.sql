create or replace function core.retention_advice(p_setting text, p_place text) returns text
language sql stable strict parallel safe security invoker
set search_path = core, public, pg_temp
as $$
select format(
    'the retention %L of %s cannot be used. It must be a whole number of days, and at least one. '
    'Write it like ''30 days'' or ''3 months''',
    p_setting, p_place
)
$$;

comment on function core.retention_advice(text, text) is
'Returns the message about a retention that ops.retention_of does not accept. p_place says where it is set.';
