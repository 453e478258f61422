create or replace function core.usual_hours(p_hours text) returns text
language plpgsql stable strict parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_text constant text := core.trim_field(p_hours);
    v_days constant text := core.usual_days(substring(v_text from '^\D*'));
    v_times constant text := coalesce(substring(v_text from '\d.*'), '00:00-24:00');
    v_parts text[];
begin
    if v_text ~* '^(open )?(24 ?(h|hrs?|hours)( a day)?|24 ?[x/] ?7|always|all day)( open| to .*)?$' then
        return '24/7';
    elsif core.weekly_hours(v_text) <> '{"{}"}' then
        return v_text;
    end if;
    -- A spreadsheet puts a date with dashes before a time of day, so a word is tried first.
    v_parts := coalesce(
        regexp_match(v_times, '^(.+) (?:to|until) (.+)$', 'i'),
        regexp_match(v_times, '^([^-–]+)[-–]([^-–]+)$')
    );
    v_parts := array(
        select to_char(core.local_time(core.at_time_of_day('2000-01-01', c.clock, true, 'UTC'), 'UTC')
            at time zone 'UTC' + interval '30 seconds', 'HH24:MI')
        from unnest(v_parts) with ordinality as p (part, nth)
        cross join lateral btrim(p.part) as c (clock)
        -- "9-5" would close a way all night, and a number such as 99 means "unknown".
        where c.clock ~ '\d' and c.clock !~ '^(9{2,}|99:.*)$' and v_times !~ '^\d\d? ?(-|–|to) ?[1-9]$'
        order by p.nth
    );
    return case when v_text <> '' then ltrim(v_days || ' ' || v_parts[1] || '-' || v_parts[2]) end;
end
$$;

comment on function core.usual_hours(text) is
'Rewrites daily hours such as "Mon-Fri 7AM to 7PM" or "24 hours" as core.weekly_hours reads them. Returns null if '
'they are neither that nor the same in every week.';
