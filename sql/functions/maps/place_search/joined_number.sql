create or replace function core.joined_number(p_so_far integer, p_next integer) returns integer
language sql immutable strict parallel safe security invoker
as $$
select case
    when p_next = 1000 and p_so_far < 10 then p_so_far * 1000
    when p_next = 100 and p_so_far % 1000 between 1 and 9 then p_so_far + p_so_far % 1000 * 99
    -- French counts "quatre-vingts" and "soixante-douze".
    when p_next = 20 and p_so_far % 100 = 4 then p_so_far + 76
    when p_next < 20 and p_so_far % 100 in (60, 80) then p_so_far + p_next
    when p_so_far % (10 ^ length(p_next::text))::integer = 0 then p_so_far + p_next
end
$$;

comment on function core.joined_number(integer, integer) is
'Returns the number that two number words make together, such as 21 for "twenty one", or null if they are separate '
'numbers. The function sets no search_path, so that PostgreSQL can inline it.';
grant execute on function core.joined_number(integer, integer) to saferoute_api;
