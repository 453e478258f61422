create or replace function core.is_in_outage(p_user_id uuid, p_since timestamptz default now()) returns boolean
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
begin
    return exists (
        select from core.self_test as t
        where upper_inf(t.outage) and t.outage @> p_since and lower(t.outage) > (
            select max(greatest(w.created_at, w.heard_at)) from core.watches as w
            where w.user_id = p_user_id and w.ended_at is null
        )
    );
end
$$;

comment on function core.is_in_outage(uuid, timestamptz) is
'Returns whether an outage has kept a watched walker from reaching us since p_since or earlier. The self-test can '
'also fail for reasons of its own, so it counts only if her phone has not got through since it began to fail.';
grant execute on function core.is_in_outage(uuid, timestamptz) to saferoute_tasks;
