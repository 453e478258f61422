create or replace function core.my_contacts(p_user_id uuid) returns json
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
begin
    return (
        select coalesce(json_agg(core.contact_summary(c) order by c.priority, c.added_at, c.contact_id), '[]')
        from core.contacts as c
        where c.user_id = p_user_id
    );
end
$$;

comment on function core.my_contacts(uuid) is 'Returns a user''s emergency contacts, in any state, in the order in which they are alerted.';
grant execute on function core.my_contacts(uuid) to saferoute_api;
