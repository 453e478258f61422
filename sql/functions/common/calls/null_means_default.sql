create or replace function core.null_means_default(p_schema text, p_function text, p_argument text) returns boolean
language sql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
select
    (p_function, p_argument) not in (
        -- Null turns these checks off.
        ('watch_journey', 'silence_after'), ('watch_journey', 'deviation_m'), ('watch_journey', 'battery_floor'),
        ('watch_journey', 'expected_at'), ('watch_journey', 'check_in_every'), ('watch_journey', 'still_after'),
        ('watch_journey', 'route')
    )
    and exists (
        select from core.installed_files as f where f.path = format('functions/%s/%s.sql', p_schema, p_function)
    )
$$;

comment on function core.null_means_default(text, text, text) is
'Returns whether the API omits this optional argument if it is null. An operator''s own functions get the null, as in '
'PostgREST.';
grant execute on function core.null_means_default(text, text, text) to authenticator;
grant select (path) on core.installed_files to authenticator;
