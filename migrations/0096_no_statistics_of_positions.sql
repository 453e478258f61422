-- migration: data no-transaction superuser
-- Each table gets its own transaction, so that calls wait for only one table at a time.

do $$
declare
    v_table regclass;
begin
    for v_table in
        select distinct s.root from core.sampled_positions() as s
        inner join pg_catalog.pg_class as c on s.root = c.oid
        where c.relnamespace = 'core'::regnamespace
    loop
        begin
            perform ops.forget_position_statistics(v_table);
        exception when feature_not_supported or insufficient_privilege then
            raise warning 'The statistics of positions in % stay, because of an object of yours (%). %',
                v_table, sqlerrm, '`saferoute check` says whether analysts can read them.';
        end;
        commit;
    end loop;
end
$$;
