create or replace function core.catch_up_period(p_parent regclass, p_table regclass) returns bigint
language plpgsql volatile strict security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_superseded bigint := 0;
begin
    if p_parent = 'core.crime_data'::regclass then
        -- Block crime imports until the commit. Otherwise an import could correct a crime after we have checked
        -- that this version is still current, and we would restore the outdated version.
        perform pg_advisory_xact_lock(hashtext('saferoute import'));
        v_superseded := core.remove_superseded_crimes(p_table);
        perform core.protect_trafficking(p_table);
        perform core.judge_crime_names(p_table);
    end if;
    return v_superseded;
end
$$;

comment on function core.catch_up_period(regclass, regclass) is
'Applies the corrections that a period of crimes missed while it was detached or archived, and returns the number of '
'crimes that it removed. Call it in the transaction that brings the period back.';
