create or replace function core.has_enough_violence(p_source text, p_rejected bigint) returns boolean
language plpgsql stable strict security invoker
set search_path = core, public, pg_temp
set plan_cache_mode = 'force_custom_plan'
as $$
declare
    v_hidden constant text[] := core.hidden_categories(p_source, p_is_for_risk => true);
    v_violent constant text[] := array(
        select k.category from core.crime_categories as k where k.is_street_violence and k.category <> all(v_hidden)
    );
    v_missing bigint := p_rejected;
    v_newest constant timestamptz := (select max(k.published_at) from core.crime_key as k where k.source = p_source);
    v_month record;
    v_stored bigint := 0;
begin
    if (select not bool_or(s.category = any(v_violent)) from core.source_categories as s where s.source = p_source) then
        return false;
    end if;
    if v_hidden <> '{}' then
        v_missing := v_missing + (
            select count(*) from core.crime_data as d inner join core.crime_categories as k on d.category = k.category
            where d.source = p_source and d.category = any(v_hidden) and k.is_street_violence
        );
    end if;
    for v_month in
        select p.lower_bound, p.upper_bound from core.periods('core.crime_data') as p
        order by p.lower_bound > v_newest asc, p.lower_bound desc
    loop
        select v_stored + count(*) into v_stored
        from (
            select from core.crime_data as d
            where d.source = p_source and d.category = any(v_violent)
                and d.occurred_at >= v_month.lower_bound and d.occurred_at < v_month.upper_bound
            limit v_missing + 1 -- noqa: AM09
        ) as violent;
        if core.is_enough_violence(v_stored, v_missing) then
            return true;
        end if;
    end loop;
    return false;
end
$$;

comment on function core.has_enough_violence(text, bigint) is
'Applies core.is_enough_violence to a source''s stored crimes. It counts back from the source''s newest month and '
'stops when it has enough, so it usually opens one month. Crimes that add nothing to the risk count as rejected.';
