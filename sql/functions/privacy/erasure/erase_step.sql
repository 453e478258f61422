create or replace function core.erase_step(p_erasure_id uuid, p_user_id uuid, p_limit bigint, p_turn interval)
returns table (relation regclass, leaf regclass, removed bigint)
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    -- The tables before this one hold positions, or a DBA's data. They can be slow to erase, and no alarm depends on
    -- their order, so the walker is not locked for them.
    v_locked_from constant integer := (
        select d.erase_order from core.user_data as d where d.relation = 'core.access_notices'::regclass
    );
    v_entry core.user_data;
    v_left bigint := p_limit;
    v_room bigint;
    v_until timestamptz;
begin
    <<tables>>
    for v_entry in
        select d.* from core.user_data as d
        -- A DBA may have dropped a table of their own since they registered it.
        where d.erase_order >= 0 or core.qualified_name(d.relation) is not null
        order by d.erase_order
    loop
        relation := v_entry.relation;
        if v_entry.erase_order = v_locked_from then
            perform core.lock_walker(p_user_id);
            v_until := clock_timestamp() + p_turn;
        end if;
        loop
            v_room := case
                when v_until is null then v_left
                -- Each erased alert has the anonymous figures of its month computed again.
                when relation = 'core.alerts'::regclass then 1
                else least(v_left, 100)
            end;
            for leaf, removed in
                execute case
                    when v_entry.erase_with is null then 'select $3, core.erase_rows($3, $4, $1, $2)'
                    else format('select e.leaf, e.removed from core.%I($1, $2) as e', v_entry.erase_with)
                end using p_user_id, v_room, relation, v_entry.user_column
            loop
                continue when removed = 0;
                return next;
                perform core.note_removed(p_erasure_id, relation, removed);
                v_left := v_left - removed;
                v_room := v_room - removed;
            end loop;
            exit tables when v_left <= 0 or v_left < p_limit and clock_timestamp() >= v_until;
            exit when v_room > 0;
        end loop;
    end loop;
end
$$;

comment on function core.erase_step(uuid, uuid, bigint, interval) is
'Deletes up to p_limit of a user''s rows, table by table in the order of core.user_data, and counts them in the '
'receipt. It stops early once it has deleted something and has held the walker''s lock for p_turn, which may be null. '
'Returns the numbers deleted from each table, and no rows if nothing was left.';
