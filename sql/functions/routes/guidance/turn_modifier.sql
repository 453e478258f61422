create or replace function core.turn_modifier(p_angle float8) returns text
language sql immutable parallel safe security invoker
as $$
select case
    when abs(p_angle) < 35 then 'straight'
    when abs(p_angle) > 170 then 'uturn'
    else case when abs(p_angle) < 60 then 'slight ' when abs(p_angle) < 130 then '' else 'sharp ' end
        || case when p_angle < 0 then 'left' else 'right' end
end
$$;

comment on function core.turn_modifier(float8) is
'Returns OSRM''s name for a turn by this angle (degrees, right positive). The function sets no search_path, so that PostgreSQL can inline it.';
grant execute on function core.turn_modifier(float8) to saferoute_api;
