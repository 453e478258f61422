create or replace function core.days_with_positions() returns tstzmultirange
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
begin
    return (
        select coalesce(range_agg(tstzrange(p.lower_bound, p.upper_bound)), '{}')
        from ops.partition_periods as p
        where p.parent = 'core.journey_points'::regclass
    );
end
$$;

comment on function core.days_with_positions() is
'Returns the days for which a table or an archive of positions exists.';
