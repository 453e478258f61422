create or replace function core.my_places(p_user_id uuid) returns json
language sql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
select coalesce(json_agg(core.saved_place_summary(s) order by s.saved_at, s.place_id), '[]')
from core.saved_places as s
where s.user_id = p_user_id
$$;

comment on function core.my_places(uuid) is
'Returns a user''s saved places, oldest first.';
grant execute on function core.my_places(uuid) to saferoute_api;
