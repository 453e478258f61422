create or replace function core.replay_crimes(p_reject_ids bigint[]) returns bigint
language plpgsql volatile strict security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_load core.crime_loads;
    v_done bigint := 0;
begin
    perform pg_advisory_xact_lock(hashtext('saferoute import'));
    for v_load in
        select l.* from core.crime_loads as l
        where l.publisher is not null and l.load_id in (
            select r.load_id from core.crime_rejects as r where r.reject_id = any(p_reject_ids) and r.settled_at is null
        )
        order by l.load_id
    loop
        perform core.read_rejects(v_load, p_reject_ids);
        perform core.mark_non_crimes(v_load);
        update core.crime_candidates as c set action = 'outdated' where c.reason = 'no crime';
        perform core.mark_private_crimes(v_load);
        perform core.number_replayed_crimes();
        perform core.follow_replayed_corrections(v_load);
        update core.crime_rejects as r set
            settled_at = now(),
            replayed_source = case when c.action <> 'outdated' then c.source end,
            replayed_as = case when c.action <> 'outdated' then c.source_id end
        from core.crime_candidates as c
        where r.reject_id = c.line_number and c.action in ('loaded', 'unchanged', 'outdated');
        v_done := v_done + (select count(*) from core.crime_candidates as c where c.action in ('loaded', 'unchanged'));
        delete from core.crime_candidates as c where c.action not in ('loaded', 'removed');
        perform core.write_crimes();
        delete from core.crime_candidates;
        delete from core.crime_staging;
    end loop;
    return v_done;
end
$$;

comment on function core.replay_crimes(bigint[]) is
'Loads the given rejected rows if they are now valid, using the operator''s fixes, and returns how many of them are now stored. A row replaces an older version of its crime, and is discarded if the publisher has sent a newer one, or if it is no crime. Other rows and the sources'' coverage stay unchanged. Imports wait meanwhile. The caller must refresh the risk afterwards.';
