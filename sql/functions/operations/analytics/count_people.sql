create or replace function core.count_people(p_leaf regclass, p_rows_written bigint, p_found regclass default null)
returns bigint
language plpgsql volatile security invoker
set search_path = core, public, pg_temp
set jit = off
as $$
declare
    v_added bigint;
begin
    execute format(
        'insert into core.counted_people (user_id, period, cell, week_part) '
        'select user_id, period, cell, week_part from %s on conflict do nothing',
        coalesce(p_found::text || ' where leaf = $1', 'core.uncounted_people($1)')
    ) using p_leaf;
    get diagnostics v_added = row_count;
    insert into core.counted_leaves (leaf, rows_written) values (p_leaf, p_rows_written)
    on conflict (leaf) do update set rows_written = excluded.rows_written, counted_at = now();
    return v_added;
end
$$;

comment on function core.count_people(regclass, bigint, regclass) is
'Adds the people who have positions in one leaf partition of core.journey_points to core.counted_people, and returns the number of new rows. It is idempotent. p_rows_written is the insert count that core.uncounted_leaves returned for the partition. p_found may name a table in which the caller has saved the result of core.uncounted_people, with a column "leaf", so that the positions are not read in this transaction. An account erasure that ran at the same time could miss the rows added here. So only `saferoute refresh-analytics` may call this function, because that command never overlaps with an erasure.';
