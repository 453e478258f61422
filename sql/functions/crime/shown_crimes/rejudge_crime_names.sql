create or replace function core.rejudge_crime_names() returns void
language plpgsql volatile security invoker
set search_path = core, public, pg_temp
as $$
begin
    perform pg_advisory_xact_lock(hashtext('saferoute import'));
    delete from core.public_crime_names as p where not core.is_public_crime(p.published_category);
    perform core.judge_crime_names('core.crime_data');
    -- A detached month may be attached again.
    perform core.judge_crime_names(k.period)
    from core.known_periods as k inner join pg_catalog.pg_class as c on k.period = c.oid
    where k.parent = 'core.crime_data'::regclass and not c.relispartition;
    perform core.publish_crimes(p_is_anew => true);
    perform core.recount_shown_crimes();
end
$$;

comment on function core.rejudge_crime_names() is
'Applies core.is_public_crime to all stored crimes, and rebuilds what is shown of them. Imports and analysts wait '
'meanwhile. The risk follows at the next core.refresh_risk, as it does after a change of core.crime_precision.';
