-- migration: pre
-- Places get opening hours for each week, and the minutes for which their tag is not clear.
-- Older releases get the table and the type from sql/, complete.

alter table if exists core.places
add column if not exists unknown_minutes int4multirange[],
add column if not exists first_week date,
add column if not exists week_schedules smallint[]; -- squawk-ignore prefer-bigint-over-smallint

do $$
begin
    if to_regtype('core.map_object') is not null then
        alter type core.map_object
        add attribute unknown_minutes text[], add attribute first_week date, add attribute week_schedules smallint[];
    end if;
end
$$;
