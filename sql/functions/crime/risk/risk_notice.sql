create or replace function core.risk_notice(p_city_id integer) returns text
language sql stable parallel safe security invoker
as $$
select case core.risk_verdict(p_city_id)
    when 'chance'
        then
            'Past crimes in this city predicted later violence no better than chance, '
            || 'so the risk says little about being attacked.'
    when 'too few crimes' then 'This city has too little data to rely on the risk.'
end
$$;

comment on function core.risk_notice(integer) is
'Returns the notice for a city whose map failed its test or has too few crimes for one, or else null. The function '
'sets no search_path, so that PostgreSQL can inline it.';
grant execute on function core.risk_notice(integer) to saferoute_api, saferoute_tasks;
