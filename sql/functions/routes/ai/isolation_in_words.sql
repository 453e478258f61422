create or replace function core.isolation_in_words(p_isolated_m float8, p_reason text, p_is_dark boolean, p_words jsonb) returns text
language sql immutable parallel safe security invoker
as $$
select case
    when p_isolated_m >= 20 and (p_is_dark or p_reason is distinct from 'unlit') then
        replace(replace(p_words ->> 'isolated',
            '{metres}', (10 * round(p_isolated_m / 10))::integer::text),
            '{reason}', coalesce(' (' || (p_words ->> ('isolated_' || replace(p_reason, ' ', '_'))) || ')', ''))
        || case when p_is_dark then ' ' || (p_words ->> 'dark') else '' end
end
$$;

comment on function core.isolation_in_words(float8, text, boolean, jsonb) is
'Returns sentences that say how many metres of a route''s stretch are isolated, and whether it is dark there. Returns null if less than 20 m are isolated. It also returns null in daylight if the stretch counts as isolated only because it has no street lighting. The function sets no search_path, so that PostgreSQL can inline it.';
grant execute on function core.isolation_in_words(float8, text, boolean, jsonb) to saferoute_api;
