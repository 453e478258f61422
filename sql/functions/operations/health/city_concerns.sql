create or replace function core.city_concerns() returns table (concern text, state text, says text, remedy text)
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
begin
    return query
    select
        'incidents', 'yellow',
        format(
            'Reported incidents have been waiting for a moderator: %s, the first for %s.',
            count(*), core.format_duration(now() - min(r.reported_at))
        ),
        'Decide them at /report#moderate. Or see `saferoute incidents list`, and run `saferoute incidents accept ID` '
        'or `saferoute incidents refuse ID --reason REASON`.'
    from core.incident_reports as r
    where r.state = 'waiting' and r.reported_at < now() - (select core.threshold_time('incident_yellow_s'))
    having count(*) > 0
    union all
    select
        'feeds', 'yellow', format('%s, %s from %s: %s', f.city, f.content, f.url, f.problem),
        format(
            'To try again now, run `saferoute feeds refresh %1$s`. '
            'If the feed is gone for good, run `saferoute feeds remove %1$s %2$s`.',
            core.shell_word(f.city), core.shell_word(f.url)
        )
    from ops.feeds as f
    where f.problem is not null
    union all
    select
        'feeds', 'yellow', format('The map of %s was imported long ago, on %s.', c.name, c.imported_at::date),
        format('Import a newer one, with `saferoute import osm FILE --city %s`.', core.shell_word(c.name))
    from core.cities as c
    where c.imported_at < now() - (select core.threshold('map_yellow_days')::float8 * interval '1 day')
    union all
    select
        'crime_data',
        case
            when d.until < now() - (select core.threshold('crime_data_red_days')::float8 * interval '1 day') then 'red'
            else 'yellow'
        end,
        case
            when d.until is null then format('%s has no crime data, so the risk of its walks is unknown.', c.name)
            else format(
                'The crime data of %s end on %s, and its walks say so.',
                c.name, to_char(d.until at time zone c.time_zone - interval '1 s', 'YYYY-MM-DD')
            )
        end,
        format('Run `saferoute import crime FILE --city %s`.', core.shell_word(c.name))
    from core.cities as c
    cross join lateral upper(core.city_data_period(c.city_id)) as d (until)
    where core.crime_data_age(c.city_id, d.until) is distinct from 'recent';
end
$$;

comment on function core.city_concerns() is
'Lists the cities whose maps, crimes or reported incidents need attention, for ops.verdict.';
