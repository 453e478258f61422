create or replace function core.usual_days(p_days text) returns text
language plpgsql immutable strict parallel safe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_day constant text := '(Mo|Tu|We|Th|Fr|Sa|Su)';
    v_days text := regexp_replace(lower(p_days), '\m(to|from)\s*$|daily|every day|:', '', 'g');
begin
    v_days := regexp_replace(regexp_replace(v_days, 'weekdays?', 'mon-fri'), 'weekends?', 'sat-sun');
    v_days := regexp_replace(v_days, '\m(mo(?=n)|tu(?=e)|we(?=d)|th(?=u)|fr(?=i)|sa(?=t)|su(?=n))\w*', '\1', 'g');
    v_days := regexp_replace(regexp_replace(v_days, '\mto\M|–', '-', 'g'), '\mand\M|[&/]', ',', 'g');
    v_days := rtrim(initcap(replace(v_days, ' ', '')), ',');
    return case when v_days ~ format('^(%1$s([-,]%1$s)*)?$', v_day) and v_days !~ '-..-' then v_days end;
end
$$;

comment on function core.usual_days(text) is
'Rewrites English days of the week, such as "Monday to Friday" or "Sat & Sun", as core.weekly_hours reads them. '
'Returns an empty text for all days, and null for anything else.';
