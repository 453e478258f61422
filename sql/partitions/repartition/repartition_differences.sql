create or replace function core.repartition_differences(p_repartition_id bigint) returns bigint
language plpgsql stable strict security invoker
set search_path = core, public, pg_temp
set jit = off
as $$
declare
    v_parts record;
    v_differences bigint;
begin
    select * into v_parts from core.repartition_parts(p_repartition_id);
    -- Use one statement, and so one snapshot. A change and its log entry are then either both visible or both
    -- invisible. Compare bytes, because a DBA's column may have a type without equality, such as json.
    execute format(
        'select count(*) from %1$s as o full join %2$s as n using (%3$s)
         where record_image_ne(row(%4$s), row(%5$s))
             and not exists (select from %6$s as l where (%7$s) = (%3$s))',
        v_parts.source, v_parts.staging, v_parts.key,
        (select string_agg('o.' || c, ', ') from unnest(string_to_array(v_parts.columns, ', ')) as c),
        (select string_agg('n.' || c, ', ') from unnest(string_to_array(v_parts.columns, ', ')) as c),
        v_parts.log,
        (select string_agg('l.' || c, ', ') from unnest(string_to_array(v_parts.key, ', ')) as c)
    ) into v_differences;
    return v_differences;
end
$$;

comment on function core.repartition_differences(bigint) is
'Counts the rows that differ between the old and the new leaf partitions of a repartition, ignoring differences that a pending log entry explains. The partitions may be swapped only if the result is 0.';
