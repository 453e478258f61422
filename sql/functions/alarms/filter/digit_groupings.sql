create or replace function core.digit_groupings(p_text text) returns core.possible_code[]
language plpgsql immutable parallel safe security invoker
set search_path = core, public, pg_temp
set jit = off
as $$
declare
    -- These have groups of their own: a time, a pair of coordinates, a coordinate with minutes, and the first ten to
    -- twelve digits of a phone number. A code may follow such a number directly.
    c_other constant text := '(?<![0-9])(?:[01]?[0-9]|2[0-3]):[0-5][0-9](?![0-9])'
        '|(?<![0-9])[0-9]{1,3}(?:\.[0-9]{2,}[,; ]+-?[0-9]{1,3}\.|,[0-9]{2,}[,;]? -?[0-9]{1,3},)[0-9]{2,}'
        '|\m[NSEW] ?[0-9]{1,3} [0-9]{1,2}\.[0-9]+|°[0-9 .]+[''′](?:[0-9 .]+["″])?'
        '|(?:\+[0-9][ .-]?|(?<![0-9]|[0-9][ .:-])0)[0-9](?:[ .-]?[0-9]){8}[0-9]{0,2}(?![0-9])';
    -- Groups are separated by any spaces, and by up to three signs.
    c_separator constant text := '^\s*(?:[^[:alnum:]\s°]\s*){0,3}$';
    c_longest_group constant integer := 4;
    c_likely_lengths constant integer[] := '{4,6,5,8,7}';
    -- A text of single digits has thousands of groupings, and its caller handles them under her lock.
    c_most constant integer := 100;
    v_others int4multirange;
begin
    if p_text !~ '[0-9][^[:alnum:]]+[0-9]' then
        return '{}';
    end if;
    select range_agg(m.span) into v_others from core.matches_in(p_text, c_other) as m;
    return array(
        with recursive pieces as (
            select
                r.nth, r.digits, r.span,
                r.gap ~ c_separator and lag(r.nth) over (order by r.nth) is not distinct from r.nth - 1 as is_joined
            from core.digit_runs(p_text) as r
            where length(r.digits) <= c_longest_group and r.span && v_others is not true
        ),
        links as (
            select p.*, lead(p.is_joined, 1, false) over (order by p.nth) as has_next from pieces as p
        ),
        groupings as (
            select
                l.nth, l.digits, l.span, 1 as size, true as is_even,
                not l.is_joined as is_first, not l.has_next as is_last
            from links as l
            union all
            select
                l.nth, g.digits || l.digits, range_merge(g.span, l.span), g.size + 1,
                g.is_even and length(g.digits) = g.size * length(l.digits), g.is_first, not l.has_next
            from groupings as g
            inner join links as l on l.nth = g.nth + 1
            where l.is_joined and length(g.digits || l.digits) <= 8
        )
        select (g.span, g.digits)::core.possible_code
        from groupings as g
        where g.size > 1 and length(g.digits) >= 4
        order by
            g.is_even or g.is_first and g.is_last desc, array_position(c_likely_lengths, length(g.digits)),
            g.is_first::integer + g.is_last::integer desc, g.span
        limit c_most
    );
end
$$;

comment on function core.digit_groupings(text) is
'Returns the ways to read neighbouring groups of digits as a code, in a result of core.plain_digits: "90 35 10" gives '
'9035, 3510 and 903510. The likeliest come first. Those have groups of one size or no further neighbour, a usual '
'length, and a place at either end of a row of numbers.';
grant execute on function core.digit_groupings(text) to saferoute_api, saferoute_tasks;
