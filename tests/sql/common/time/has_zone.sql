-- core.has_zone accepts only texts that mean the same time in every server time zone.
select plan(2);

create function pg_temp.read(p_time text, p_zone text) returns timestamptz language plpgsql as $$
begin
    perform set_config('timezone', p_zone, true);
    return p_time::timestamptz;
end $$;

select is_empty(
    $$
    select t
    from unnest(array[
        '2026-12-16T15:30:00Z', '2026-12-16 15:30:00.5 +5:30', '2026-12-16T15:30-08', '2026-12-16t15:30:00.123456z',
        '20261216T153000Z', '2026-12-16 15:30 GMT', '2026-12-16T15:30 Europe/London', 'now', 'infinity', '-infinity',
        'Wed, 16 Dec 2026 15:30:00 GMT', '16 Dec 2026 15:30 +0530', '2026-12-16T15:30:00+01:00', '2026-12-16T15:30:00-05:00'
    ]) as t
    where not core.has_zone(t) or pg_temp.read(t, 'Asia/Kolkata') <> pg_temp.read(t, 'America/Lima')
    $$,
    'times with a zone are accepted'
);
select is_empty(
    $$
    select t
    from unnest(array[
        '2026-12-16T15:30', '2026-12-16', '2026-12', '20261216', '20261216T153000', 'today', 'tomorrow', 'epoch', '',
        '2026-12-16 15:30 IST', '2026-12-16 15:30 GMT+2', '2026-12-16 15:30 UTC+01:00', '12/05/2026 15:30Z', 'Wed, 16 Dec 2026 15:30:00', '1797434400'
    ]) as t
    where core.has_zone(t)
    $$,
    'ambiguous times are rejected'
);
