create or replace function core.ring_walker_again(p_watch core.watches, p_now timestamptz) returns void
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_ends timestamptz[];
begin
    -- Phones can let a second call within three minutes ring through Do Not Disturb.
    if p_now < p_watch.state_since + least(p_watch.grace / 2, '90 seconds') then
        return;
    end if;
    select array_agg(m.not_after) into v_ends from core.outbound_messages as m
    where m.user_id = p_watch.user_id and m.template = 'warning_call' and m.not_after > clock_timestamp();
    if cardinality(v_ends) = 1 and core.may_ring_walker(p_watch) then
        perform core.notify_walker_urgently(p_watch.user_id, 'warning_call', jsonb_build_object(
            'expires_at', v_ends[1], 'event', (core.walker_warning(p_watch, 'overdue', p_now)).message
        ), 'call');
    end if;
end
$$;

comment on function core.ring_walker_again(core.watches, timestamptz) is
'Calls a walker once more if she has not answered the call of her last warning, because she may be asleep.';
grant execute on function core.ring_walker_again(core.watches, timestamptz) to saferoute_tasks;
