create or replace function core.step_turn(p_angle float8) returns text
language sql immutable parallel safe security invoker
as $$
select case
    when p_angle is null then 'depart'
    when abs(p_angle) < 30 then 'straight'
    else case when abs(p_angle) < 60 then 'slight ' when abs(p_angle) < 130 then '' else 'sharp ' end
        || case when p_angle < 0 then 'left' else 'right' end
end
$$;

comment on function core.step_turn(float8) is
'Returns the keyword for the turn at the start of a step. p_angle is in degrees with right positive, and is null for '
'the first step. The function sets no search_path, so that PostgreSQL can inline it.';
grant execute on function core.step_turn(float8) to saferoute_api;
