create or replace function core.remove_erased(p_table regclass) returns bigint
language plpgsql volatile strict parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_user_column text;
    v_removed bigint;
    v_of_walks bigint;
begin
    select d.user_column into v_user_column
    from core.user_data as d
    inner join core.partition_sets as s on s.parent = d.relation
    where 4 = (
        select count(*)
        from pg_catalog.pg_attribute as a
        where a.attrelid = p_table and a.attname in (d.user_column, s.control, 'cell', 'journey_id') and not a.attisdropped
    );
    if v_user_column is null then
        return 0;
    end if;
    execute format(
        'delete from %s as t using core.removed_journeys as r where r.journey_id = t.journey_id and r.erased_at is not null', p_table
    );
    get diagnostics v_of_walks = row_count;
    if not exists (select from core.erasures) then
        return v_of_walks;
    end if;
    -- If an erased user has come back under the same id, keep the rows of their new walks. Those are the walks that
    -- still have a row in core.journeys.
    execute format(
        $q$
        with erased as materialized (
            select u.user_id
            from (select distinct t.%2$I as user_id from %1$s as t) as u
            where exists (select from core.erasures as e where e.user_digest = core.user_digest(u.user_id))
        )
        delete from %1$s as t using erased as e
        where t.%2$I = e.user_id and not exists (
            select from core.journeys as j
            where j.journey_id = t.journey_id and j.user_id = e.user_id and j.erasing_since is null
        )
        $q$,
        p_table, v_user_column
    );
    get diagnostics v_removed = row_count;
    return v_of_walks + v_removed;
end
$$;

comment on function core.remove_erased(regclass) is
'Deletes, from a table that was loaded from an archive, the rows of users and walks that have been erased since. Returns the number of deleted rows, which is 0 for a table without personal data.';
