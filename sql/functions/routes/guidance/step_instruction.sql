create or replace function core.step_instruction(p_heading float8, p_turn float8, p_street text) returns text
language sql immutable parallel safe security invoker
as $$
-- Concatenate instead of calling format(), which is not immutable and would prevent inlining.
select case
    when p_heading is null then 'Stay on '
    when p_turn is null then 'Head ' || (
        '{north,north-east,east,south-east,south,south-west,west,north-west}'::text[]
    )[1 + (8 + round(p_heading / 45)::integer) % 8] || ' on '
    else case core.step_turn(p_turn)
        when 'straight' then 'Continue'
        when 'slight left' then 'Bear left'
        when 'slight right' then 'Bear right'
        when 'left' then 'Turn left'
        when 'right' then 'Turn right'
        when 'sharp left' then 'Turn sharply left'
        when 'sharp right' then 'Turn sharply right'
    end || ' onto '
end || p_street
$$;

comment on function core.step_instruction(float8, float8, text) is
'Returns the instruction at the start of a step. p_heading is in degrees from north, may be negative, and is null for a walk of zero length. p_turn is in degrees with right positive, and is null for the first step. The function sets no search_path, so that PostgreSQL can inline it.';
grant execute on function core.step_instruction(float8, float8, text) to saferoute_api;
