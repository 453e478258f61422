create or replace function core.way_words(p_words jsonb, p_maneuver core.maneuver) returns text
language sql stable parallel safe security invoker
as $$
select case
    when p_maneuver.name is not null then format(p_words ->> 'named way', p_maneuver.name)
    else coalesce(p_words ->> ('way ' || p_maneuver.kind), p_words ->> 'unnamed way')
end
$$;

comment on function core.way_words(jsonb, core.maneuver) is
'Returns how an instruction refers to the street or path of a maneuver: by its name, or by its kind if it has no name. p_words holds the phrases of one language. The function sets no search_path, so that PostgreSQL can inline it.';
grant execute on function core.way_words(jsonb, core.maneuver) to saferoute_api;
