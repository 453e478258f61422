create or replace function core.premake(p_parent regclass) returns integer
language plpgsql volatile strict security invoker
set search_path = core, public, pg_temp
set timezone = 'UTC'
as $$
declare
    v_set record;
    v_step interval;
    v_now timestamptz;
    v_at timestamptz;
    v_prefixes text [];
    v_name text;
    v_made integer := 0;
begin
    select
        s.unit, s.keep_behind, case when core.retention_mistake(p_parent) is null then c.retention::interval end as retention,
        -- Create at least two future time partitions. If there were only one, pg_partman's rounding would make it
        -- create the second itself, without subpartitions.
        greatest(coalesce(c.premake, case s.unit when 'day' then 7 else 2 end), 2) as premake
    into strict v_set
    from core.partition_sets as s
    left join partman.part_config as c on c.parent_table = core.qualified_name(s.parent)
    where s.parent = p_parent;
    select format('%I.%I', n.nspname, c.relname) into v_name
    from pg_catalog.pg_class as c inner join pg_catalog.pg_namespace as n on n.oid = c.relnamespace
    where c.oid = p_parent;
    -- Serialise concurrent runs. The second run then finds nothing to do.
    perform pg_advisory_xact_lock(p_parent::oid::integer, 0);
    perform core.note_periods(p_parent);

    v_step := ('1 ' || v_set.unit)::interval;
    v_now := date_trunc(v_set.unit, now());
    for v_at in
        select g.at
        from generate_series(v_now - v_set.keep_behind * v_step, v_now + v_set.premake * v_step, v_step) as g (at)
        -- Skip time partitions that are already past their retention, because they would be retired at once.
        where coalesce(g.at + v_step > now() - v_set.retention, true)
            -- Skip time partitions that are detached or archived. They must be restored, not recreated empty.
            and not exists (
                select from core.known_periods as k
                where k.parent = p_parent and k.lower_bound < g.at + v_step and k.upper_bound > g.at
            )
            and not exists (
                select from core.partition_archives as a
                where a.parent = p_parent and a.lower_bound = g.at and a.superseded_by is null
                    and a.dropped_at is not null
            )
    loop
        -- Skip this time partition if another table already has its name, which can happen because pg_partman names
        -- partitions in the session's time zone. core.adopt_period or core.realign_periods resolves the conflict later,
        -- and ops.partition_health reports the gap until then.
        if to_regclass(v_name || core.period_suffix(p_parent, v_at)) is null then
            v_prefixes := coalesce(v_prefixes, core.prefixes_in_use(p_parent));
            perform core.make_period(p_parent, v_at, v_prefixes);
            v_made := v_made + 1;
        end if;
    end loop;
    return v_made;
end
$$;

comment on function core.premake(regclass) is
'Creates the missing time partitions of a table, and returns how many it created. It covers the current partition, as many past ones as core.partition_sets.keep_behind says, and as many future ones as pg_partman''s part_config.premake says. It skips partitions older than part_config.retention. It also updates core.known_periods.';
