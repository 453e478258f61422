create or replace function core.densest_prefix(p_leaf regclass, p_rows bigint) returns text
language plpgsql stable strict security invoker
set search_path = core, public, pg_temp
as $$
declare
    c_sampled_rows constant float8 := 20000;
    v_prefix text;
begin
    execute format(
        $query$
            with sample as materialized (select t.cell from %s as t tablesample system ($1) repeatable (0))
            select left(s.cell, g.characters) as prefix from sample as s, generate_series(1, 4) as g (characters)
            group by prefix having 2 * count(*) > (select count(*) from sample)
            order by length(left(s.cell, g.characters)) desc limit 1
        $query$,
        p_leaf
    ) into v_prefix using least(100, 100 * c_sampled_rows / p_rows);
    return v_prefix;
exception when undefined_table or syntax_error then
    return null; -- The leaf has been dropped meanwhile, after which it is printed as its number.
end
$$;

comment on function core.densest_prefix(regclass, bigint) is
'Returns the smallest area that can be split and holds over half of a leaf''s p_rows rows, judged by a sample. '
'Splitting a larger one would leave most of the rows together. Returns null if the sample is empty.';
