create or replace function core.tidy_texts(p_limit integer) returns integer
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_removed integer;
begin
    delete from core.segment_texts as t
    where t.ctid = any(array(
        select o.ctid
        from core.segment_texts as o
        -- Also delete texts that are still unwritten after a day, because they failed or their model is gone. They can
        -- then be requested again.
        where o.asked_at < ops.believed_now() - interval '60 days'
            or o.state <> 'ready' and o.asked_at < ops.believed_now() - interval '1 day' and coalesce(o.claimed_until, '-infinity') < now()
        limit p_limit
    ));
    get diagnostics v_removed = row_count;
    return v_removed;
end
$$;

comment on function core.tidy_texts(integer) is
'Deletes up to p_limit texts of models that are older than 60 days or still unwritten after a day. Returns the number of deleted rows.';
grant execute on function core.tidy_texts(integer) to saferoute_tasks;
