create or replace function core.route_analysis(p_user_id uuid, p_analysis_id uuid) returns json
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_analysis core.route_analyses;
begin
    select a.* into v_analysis from core.route_analyses as a where a.analysis_id = p_analysis_id and a.user_id = p_user_id;
    if not found then
        perform core.fail('SR120', format('analysis %s', p_analysis_id));
    end if;
    return core.analysis_summary(v_analysis);
end
$$;

comment on function core.route_analysis(uuid, uuid) is
'Returns the state and the texts of a user''s route analysis. Raises SR120 if the user has no analysis with this id.';
grant execute on function core.route_analysis(uuid, uuid) to saferoute_api;
