create or replace function core.has_made_up_crimes(p_city_id integer) returns boolean
-- This is PL/pgSQL so that the query plan is cached. An SQL function would be planned again for every walk.
language plpgsql stable strict parallel safe security invoker
as $$
begin
    return exists (
        select from core.street_coverage as c
        where c.city_id = p_city_id and starts_with(c.source, 'wexbourne.example/')
    );
end
$$;

comment on function core.has_made_up_crimes(integer) is
'Returns whether a city has the crimes of `saferoute demo`, which never go out of date.';
grant execute on function core.has_made_up_crimes(integer) to saferoute_api, saferoute_tasks;
