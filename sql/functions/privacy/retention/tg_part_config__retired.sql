create or replace function ops.tg_part_config__retired() returns trigger
language plpgsql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
declare
    v_period core.known_periods;
    v_obstacle text;
    v_table text;
    v_name text;
begin
    for v_period in
        select k.* from core.known_periods as k
        where not exists (select from pg_catalog.pg_inherits as i where i.inhrelid = k.period)
            -- The lock shows that this transaction has removed the period.
            and k.period in (
                select l.relation from pg_catalog.pg_locks as l
                where l.pid = pg_backend_pid() and l.mode = 'AccessExclusiveLock'
            )
    loop
        -- This runs in the session's time zone, because pg_partman counts the retention in it too.
        v_obstacle := core.retirement_obstacle(v_period);
        if v_obstacle is not null then
            v_table := core.qualified_name(v_period.parent);
            select to_char(
                v_period.lower_bound at time zone 'UTC', case s.unit when 'day' then 'YYYY-MM-DD' else 'YYYY-MM' end
            ) into v_name
            from core.partition_sets as s where s.parent = v_period.parent;
            raise object_not_in_prerequisite_state using
                message = format(
                    'pg_partman may not retire the period %s of %s, because %s', v_name, v_table, v_obstacle
                ),
                hint = format(
                    'Nothing was lost. `saferoute partitions retire` retires the expired periods. To retire this one '
                    'sooner, shorten the retention in part_config, or run `saferoute partitions retire %s %s --early`.',
                    v_table, v_name
                );
        elsif core.qualified_name(v_period.period) is null then
            perform core.forget_positions(v_period);
        end if;
    end loop;
    return null;
end
$$;

comment on function ops.tg_part_config__retired() is
'Runs after pg_partman has detached or dropped a period, whoever called it. It records that, or rolls it back if data '
'would be lost.';
