create or replace function analytics.check_coverage(
    p_name text, p_since date, p_days integer, p_covered_days integer, p_covered_share real
) returns boolean
language plpgsql stable parallel unsafe security definer
set search_path = core, public, pg_temp
cost 2000 -- A view calls this function after check_month.
as $$
begin
    if p_days = 0 then
        perform core.warn_once('time ' || p_name, format('No crime data cover %s in this period', p_name));
    elsif p_covered_days < p_days then
        perform core.warn_once('time ' || p_name, format(
            'The crime data cover %s on %s of the %s days%s',
            p_name, p_covered_days, p_days, ' from ' || to_char(p_since, 'YYYY-MM-DD')
        ));
    end if;
    if p_covered_days > 0 and p_covered_share < 1 then
        perform core.warn_once(
            'place ' || p_name, format('The crime data cover only %s %% of %s', round(100 * p_covered_share), p_name)
        );
    end if;
    return true;
end
$$;

comment on function analytics.check_coverage(text, date, integer, integer, real) is
'Returns true, with a warning if these figures of the place p_name show a gap.';
grant execute on function analytics.check_coverage(text, date, integer, integer, real) to analyst;
