create or replace function core.closed_by_contacts(p_watch core.watches) returns setof uuid
language sql stable parallel safe security invoker
as $$
select a.alert_id from core.alerts as a
where a.user_id = p_watch.user_id and a.ended_at > p_watch.created_at and a.ended_by_role = 'contact'
    and not a.is_duress and not a.is_drill and a.message is not null
$$;

comment on function core.closed_by_contacts(core.watches) is
'Returns the visible alerts with words of the walker that a contact has closed during her watch. The function sets no '
'search_path, so that PostgreSQL can inline it.';
grant execute on function core.closed_by_contacts(core.watches) to saferoute_tasks;
