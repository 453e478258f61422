create or replace function core.expire_under_locks(
    p_rule core.retentions, p_cutoff timestamptz, p_days tstzmultirange, p_limit integer, p_turn interval
) returns integer
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    -- Each walker takes an entry in the shared lock table.
    v_most_walkers constant integer := 200;
    v_step integer := 10;
    v_search constant text := format(
        'select array_agg(d.ctid), array_agg(d.user_id) '
        'from (select t.ctid, t.user_id from %s as t where (%s) and t.user_id <> all($3) limit $4) as d',
        p_rule.relations[1], p_rule.due_when
    );
    -- Check the condition again, because an alert may have been raised before the lock was taken. IS TRUE leaves the
    -- planner no way to the rows but their ctid.
    v_expire constant text := format(
        'select core.%I(array('
        'select t from %s as t where t.ctid = any($3) and ((%s) and t.user_id = any($4)) is true), $1)',
        p_rule.expire_with, p_rule.relations[1], p_rule.due_when
    );
    v_rows tid[];
    v_owners uuid[];
    v_wanted uuid[];
    v_locked uuid[];
    v_skipped uuid[] := '{}';
    v_until timestamptz;
    v_count integer;
    v_total integer := 0;
begin
    while v_total = 0 and cardinality(v_skipped) <= v_most_walkers loop
        -- No walker is locked during the search, so it may take any time.
        execute v_search into v_rows, v_owners using p_cutoff, p_days, v_skipped, least(p_limit, v_most_walkers);
        exit when v_rows is null;
        for v_first in 1..cardinality(v_rows) by v_step loop
            v_wanted := array(
                select unnest(v_owners[v_first:v_first + v_step - 1])
                except
                select unnest(v_skipped)
            );
            continue when v_wanted = '{}';
            v_until := case when v_total = 0 then clock_timestamp() + p_turn else v_until end;
            -- An exception releases the locks that this block has taken.
            begin
                v_locked := array(select w.id from unnest(v_wanted) as w (id) where core.lock_walker(w.id, 'try'));
                execute v_expire into v_count using p_cutoff, p_days, v_rows[v_first:v_first + v_step - 1], v_locked;
                if v_count = 0 then
                    raise lock_not_available;
                end if;
                v_total := v_total + v_count;
            exception when lock_not_available then
                if cardinality(v_wanted) > 1 then
                    -- Go on row by row, so that only the busy walker is passed over.
                    v_step := 1;
                    exit;
                end if;
                v_skipped := v_skipped || v_wanted;
            end;
            exit when v_total > 0 and clock_timestamp() >= v_until;
        end loop;
    end loop;
    if v_total = 0 and v_skipped <> '{}' then
        raise lock_not_available using message = format('The expired %s are in use. Try again', p_rule.name);
    end if;
    return v_total;
end
$$;

comment on function core.expire_under_locks(core.retentions, timestamptz, tstzmultirange, integer, interval) is
'Applies a rule that has an expire_with, for ops.expire, and returns the number of rows. It locks the walkers of ten '
'rows at a time, and stops once it has held the first of them for p_turn. It passes over walkers who are busy, and '
'raises lock_not_available if it finds no others.';
