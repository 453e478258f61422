create or replace function core.record_archive(
    p_parent regclass, p_lower timestamptz, p_upper timestamptz,
    p_file_name text, p_file_digest text, p_file_bytes bigint,
    p_leaf_rows jsonb, p_content_digest numeric, p_replaced_id bigint default null
) returns bigint
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_replaced core.partition_archives;
    v_rows bigint;
    v_archive_id bigint;
begin
    select a.* into v_replaced from core.partition_archives as a where a.archive_id = p_replaced_id;
    select coalesce(sum(l.value::bigint), 0) into v_rows from jsonb_each_text(p_leaf_rows) as l;

    insert into core.partition_archives (
        parent, lower_bound, upper_bound, file_name, file_digest, file_bytes, row_count, leaf_rows, content_digest,
        dropped_at, restored_at, restored_as, keep_until
    )
    values (
        p_parent, p_lower, p_upper, p_file_name, p_file_digest, p_file_bytes, v_rows, p_leaf_rows, p_content_digest,
        v_replaced.dropped_at, v_replaced.restored_at, v_replaced.restored_as, v_replaced.keep_until
    )
    returning archive_id into v_archive_id;

    if p_replaced_id is not null then
        update core.partition_archives as a set superseded_by = v_archive_id
        where a.archive_id = p_replaced_id and a.superseded_by is null;
    else
        update core.partition_archives as a set superseded_by = v_archive_id
        where
            a.parent = p_parent and a.lower_bound = p_lower
            and a.archive_id <> v_archive_id and a.superseded_by is null
            -- The rows of the earlier archive are in the period, and so in the new archive too.
            and (a.dropped_at is null or (a.restored_at is not null and a.restored_as is null));
    end if;
    return v_archive_id;
end
$$;

comment on function core.record_archive(
    regclass, timestamptz, timestamptz, text, text, bigint, jsonb, numeric, bigint
) is
'Records a verified archive of a period, and returns its id. It supersedes each earlier archive of the period whose '
'rows were never dropped, or were restored into the period. A rewritten archive, as after an erasure, instead '
'supersedes only p_replaced_id, and takes over its state. The caller deletes the files of superseded archives.';
