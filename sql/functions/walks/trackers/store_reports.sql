create or replace function core.store_reports(
    p_digests bytea[], p_formats text[], p_are_unreadable boolean[], p_points json,
    out user_ids uuid[], out are_new_formats boolean[], out calls json[], out publications text
)
language plpgsql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
declare
    v_answers text [];
begin
    select r.user_ids, r.are_new_formats, r.calls into user_ids, are_new_formats, calls
    from core.route_reports(p_digests, p_formats, p_are_unreadable, p_points) as r;
    -- Return early if no message belongs to an open walk. That is the usual case, because trackers send all day.
    if num_nonnulls(variadic calls) = 0 then
        return;
    end if;
    v_answers := core.record_points_together(user_ids, ('[' || array_to_string(calls, ',', '{}') || ']')::json);
    for v_nth in 1..cardinality(calls) loop
        if v_answers[v_nth] is not null then
            calls[v_nth] := null;
        end if;
    end loop;
    publications := '[' || nullif(current_setting('response.publications', true), '') || ']';
end
$$;

comment on function core.store_reports(bytea[], text[], boolean[], json) is
'Stores the positions that tracker apps sent, by running core.route_reports and then core.record_points_together in the same transaction. The result "calls" keeps only the calls that could not be stored this way, which the caller must pass to record_points. publications holds the events to send to clients that follow a walk live, as in core.call.';
alter function core.store_reports(bytea[], text[], boolean[], json) owner to saferoute_ingest;
grant execute on function core.store_reports(bytea[], text[], boolean[], json) to authenticator;
