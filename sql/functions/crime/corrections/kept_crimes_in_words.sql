create or replace function core.kept_crimes_in_words(p_time_zone text) returns text
language sql stable strict parallel safe security invoker
set search_path = core, public, pg_temp
as $$
select format(
    case count(*)
        when 1 then '%s crime of %s is not in this file and was' else '%s crimes of %s are not in this file and were'
    end || ' kept. If the file has all crimes of its period, run `saferoute import crime` with --replace',
    to_char(count(*), 'FM999,999,999,999'),
    concat_ws(
        ' to ', to_char(min(k.published_at), 'FMMonth YYYY'),
        nullif(to_char(max(k.published_at), 'FMMonth YYYY'), to_char(min(k.published_at), 'FMMonth YYYY'))
    )
)
from core.crime_candidates as c, timezone(p_time_zone, c.published_at) as k (published_at)
where c.action = 'kept'
$$;

comment on function core.kept_crimes_in_words(text) is
'Returns a note for the import summary that says how many stored crimes were kept although they are missing from the file, and from which months.';
