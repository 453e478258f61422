create or replace function core.alarm_ids(p_since timestamptz) returns jsonb
language plpgsql stable strict parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    -- The saved rows must fit into one jsonb value, which holds 256 MB.
    v_most_walks constant integer := 5000;
    v_most_people constant integer := 15000;
    v_walks uuid [];
    v_alerts uuid [];
    v_walkers uuid [];
begin
    v_walks := core.try_ids($q$
        select journey_id from core.watches
        where coalesce(ended_at > now() - $2, true) or created_at < $1 + $2 and ended_at > $1 - $2
        order by state = 'ended', state in ('planned', 'active'), starts_at
    $q$, p_since);
    -- A reopened walk would show its walker's new positions on an old share link.
    v_walks := v_walks || core.try_ids(
        'select journey_id from core.journeys where created_at < $1 + $2 and ended_at > $1 - $2 except select unnest($3)', p_since, v_walks
    );
    if cardinality(v_walks) > v_most_walks then
        raise warning 'Only % of % walks can be kept, starting with those of late walkers. The others go back to the restored time.',
            v_most_walks, cardinality(v_walks);
        v_walks := v_walks[:v_most_walks];
    end if;

    v_alerts := core.try_ids($q$
        select alert_id from core.alerts
        where user_id is not null and user_id is distinct from core.self_test_user() and (
            coalesce(ended_at > now() - $2, true) or raised_at < $1 + $2 and ended_at > $1 - $2 or alert_id = any($3)
        )
    $q$, p_since,
        core.try_ids('select alert_id from core.alerts where journey_id = any($3)', p_since, v_walks)
        || core.try_ids($q$select alert_id from core.alert_deliveries where state = 'queued'$q$, p_since)
    );

    v_walkers := array(
        select u.user_id
        from unnest(
            core.try_ids('select user_id from core.alerts where alert_id = any($3) and coalesce(ended_at > now() - $2, true)', p_since, v_alerts)
            || core.try_ids('select user_id from core.watches where journey_id = any($3) and coalesce(ended_at > now() - $2, true)', p_since, v_walks)
            -- With old codes or contacts, the next alert would mistake the duress code or go to an old address.
            || core.try_ids('select user_id from core.alert_settings where changed_at > $1 - $2', p_since)
            || core.try_ids('select user_id from core.contact_consents where recorded_at > $1 - $2', p_since)
            -- A changed password or address outlives the restore, so the link that undoes it must too.
            || core.try_ids('select user_id from core.users where changed_at > $1 - $2', p_since)
        ) with ordinality as u (user_id, nth)
        group by u.user_id
        order by min(u.nth)
    );
    if cardinality(v_walkers) > v_most_people then
        raise warning 'Only % of % people can keep their newer contacts and codes. Ask all walkers to check theirs.',
            v_most_people, cardinality(v_walkers);
        v_walkers := v_walkers[:v_most_people];
    end if;
    return jsonb_build_object(
        'alerts', v_alerts,
        'deliveries', core.try_ids('select delivery_id from core.alert_deliveries where alert_id = any($3)', p_since, v_alerts),
        'walks', v_walks || core.try_ids('select journey_id from core.alerts where alert_id = any($3)', p_since, v_alerts),
        'walkers', v_walkers,
        'contacts', core.try_ids('select contact_id from core.contacts where user_id = any($3)', p_since, v_walkers),
        'accounts', v_walkers || core.try_ids('select contact_user_id from core.contacts where user_id = any($3)', p_since, v_walkers)
    );
end
$$;

comment on function core.alarm_ids(timestamptz) is
'Returns the ids of what a restore to p_since must not rewind. The alerts and walks are those that were open then or are open now. The walkers are those with an open alert or watch, and those whose account, contacts or codes have changed since. The accounts are theirs and their contacts''.';
