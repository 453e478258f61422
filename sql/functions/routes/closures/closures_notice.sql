create or replace function core.closures_notice(p_closures jsonb) returns text
language plpgsql immutable parallel safe security invoker
as $$
begin
    if p_closures = '[]' then
        return null;
    end if;
    return (
        with sentences as (
            select w.nth, w.words || ': ' || string_agg(distinct d.words, '; ' order by d.words) || '.' as sentence
            from jsonb_to_recordset(p_closures) as c (relation text, name text, street text)
            inner join (
                values
                (1, 'passes', 'The route passes through a closure'),
                (2, 'ends_at', 'The route ends at a closure'),
                (3, 'goes_round', 'The route goes round a closure')
            ) as w (nth, relation, words) on w.relation = c.relation
            cross join lateral (
                select coalesce(c.street || ' (' || c.name || ')', c.street, c.name, 'an unnamed way')
            ) as d (words)
            group by w.nth, w.words
        )

        select string_agg(s.sentence, ' ' order by s.nth) from sentences as s
    );
end
$$;

comment on function core.closures_notice(jsonb) is
'Puts core.named_closures into English sentences. Returns null if there are none.';
grant execute on function core.closures_notice(jsonb) to saferoute_api, saferoute_tasks;
