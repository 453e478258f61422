create or replace function core.quotations_in(p_text text) returns setof text
language plpgsql immutable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
declare
    -- This maps a mark to the opening marks that it can close.
    v_closes constant jsonb := '{"\"": "\"“„", "”": "\"“„”", "“": "„", "»": "«", "«": "»", "’": "‘", "''": "''‘"}';
    v_deepest constant integer := 4;
    v_characters constant text[] := string_to_array(p_text, null);
    v_open integer[] := '{}';
    v_cut_at integer;
    v_start integer;
    v_mark record;
begin
    for v_mark in
        select
            c.mark,
            c.n::integer as n,
            coalesce(v_characters[c.n - 1], ' ') as previous,
            coalesce(v_characters[c.n + 1], ' ') as following
        from unnest(v_characters) with ordinality as c (mark, n)
        where strpos('"“”„«»‘’''', c.mark) > 0
    loop
        -- An apostrophe is no quotation mark.
        continue when v_mark.mark in ('''', '’') and v_mark.previous ~ '\w' and v_mark.following ~ '\w';
        select max(o.n) into v_start
        from unnest(v_open) as o (n)
        where strpos(v_closes ->> v_mark.mark, v_characters[o.n]) > 0;
        -- A straight mark that begins a word opens a quotation within a quotation.
        if v_mark.mark in ('"', '''') and v_mark.following ~ '\S'
            and (v_mark.previous ~ '[\s(]' or v_start = v_mark.n - 1)
        then
            v_start := null;
        end if;
        if v_start is not null then
            return next substr(p_text, v_start, v_mark.n - v_start + 1);
            v_open := v_open[:array_position(v_open, v_start) - 1];
            if v_mark.previous in ('…', '.') then
                v_cut_at := v_mark.n;
            end if;
        elsif v_mark.mark <> '’' then
            v_open := v_open[greatest(1, cardinality(v_open) - v_deepest + 2):] || v_mark.n;
        end if;
    end loop;

    -- If a phone has cut our text within an inner quotation, only that one was closed.
    if p_text ~ '(…|\.\.\.)$' then
        v_cut_at := length(p_text);
    end if;
    return query
    select substr(p_text, o.n, v_cut_at - o.n + 1) from unnest(v_open) as o (n)
    where o.n < v_cut_at
    order by o.n desc;
end
$$;

comment on function core.quotations_in(text) is
'Returns the quotations in a text with their marks, inner ones first. One that an ellipsis has cut off needs no '
'closing mark.';
grant execute on function core.quotations_in(text) to saferoute_tasks;
