create or replace function core.program_concerns() returns table (concern text, state text, says text, remedy text)
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
begin
    return query
    with missing as (
        select
            p as program, p.name, p.host, judged.state,
            core.format_duration(now() - least(p.heard_at, p.counted_from)) as duration,
            judged.state = 'silent' or core.is_long_absent(p) as is_overdue
        from ops.programs as judged
        inner join core.programs as p on judged.host = p.host and judged.name = p.name
        where judged.state in ('silent', 'stopped', 'starting')
    )

    select
        'programs', 'red',
        format(
            case
                when m.state = 'silent'
                    then 'The program %s on %s has been silent for %s. It is dead, frozen or cut off from the database.'
                when (m.program).heard_at is null then 'The program %s on %s has not started for %s.'
                else 'The program %s on %s has been stopped for %s.'
            end,
            m.name, m.host, m.duration
        ),
        concat_ws(
            ' ',
            -- A worker whose main loop waits for a lock falls silent.
            case when m.state = 'silent' and (m.program).kind ^@ 'worker' then core.lock_advice() end,
            core.restart_advice(m.program),
            format('If it is gone for good, run `select ops.forget_programs(%L, %L)`.', m.host, m.name)
        )
    from missing as m
    where m.is_overdue
    union all
    select
        'programs', 'green',
        'these programs still have time to start: ' || string_agg(m.name || ' on ' || m.host, ', ' order by m.name),
        null
    from missing as m
    where not m.is_overdue
    having count(*) > 0;

    -- The API processes take over from the lane, and PostgreSQL from the route engine, so those may be removed.
    return query
    with last_of_kind as (
        select distinct on (p.kind) p as program
        from core.programs as p
        where p.kind not in ('sos', 'routing', 'auxiliary')
        order by p.kind asc, p.is_wanted desc, p.heard_at desc nulls last
    )

    select
        'programs', 'red',
        format(
            'No program of the kind %s runs. The last one was %s on %s, and was removed.',
            (k.program).kind, (k.program).name, (k.program).host
        ),
        core.restart_advice(k.program)
    from last_of_kind as k
    where not (k.program).is_wanted and core.is_long_absent(k.program);

    return query
    select
        'programs', 'unknown', format('These kinds of program have never reported: %s.', string_agg(k.kind, ', ')),
        'Check that they run, with `saferoute status`.'
    from unnest('{api,live,worker-alarm,worker-default,worker-bulk,worker-beat}'::text[]) as k (kind)
    where not exists (select from core.programs as p where p.kind = k.kind)
    having count(*) > 0;
end
$$;

comment on function core.program_concerns() is
'Lists the programs that the installation should have but that do not run, for ops.verdict.';
