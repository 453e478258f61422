-- migration: data
-- Build crime_data_band for each month. Readers go on; imports of crimes wait. With the last month the index becomes valid.

do $$
declare
    v_band constant regclass := 'core.crime_data_band';
    v_definition constant text := substring(pg_get_indexdef(v_band) from ' USING .*');
    v_month name;
begin
    for v_month in
        select c.relname
        from pg_inherits as p inner join pg_class as c on c.oid = p.inhrelid
        where p.inhparent = 'core.crime_data'::regclass
            and not exists (
                select from pg_inherits as h inner join pg_index as i on i.indexrelid = h.inhrelid
                where h.inhparent = v_band and i.indrelid = c.oid
            )
    loop
        execute format('create index %I on core.%I %s', v_month || '_band_idx', v_month, v_definition);
        execute format('alter index %s attach partition core.%I', v_band, v_month || '_band_idx');
    end loop;
end
$$;
