create or replace function ops.end_walk_by_reply(p_link core.check_in_links, p_at timestamptz) returns boolean
language plpgsql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
begin
    perform core.lock_walker(p_link.user_id);
    if core.has_cancel_code(p_link.user_id) then
        return false;
    end if;
    return core.end_walk_by_link(p_link, null, p_at) is null;
end
$$;

comment on function ops.end_walk_by_reply(core.check_in_links, timestamptz) is
'Treats a walker''s "home" by SMS or key like the button of her link, unless she has a cancel code. Returns false if she has one. p_at is the time of an SMS that was found late. It is SECURITY DEFINER because replies run as a role that may not end journeys.';
grant execute on function ops.end_walk_by_reply(core.check_in_links, timestamptz) to saferoute_tasks;
