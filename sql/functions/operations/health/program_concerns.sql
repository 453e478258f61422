create or replace function core.program_concerns() returns table (concern text, state text, says text, remedy text)
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
begin
    return query
    select
        'programs', 'red',
        format(
            'The program %s on %s has been silent for %s. It is dead, frozen or cut off from the database.',
            p.name, p.host, core.format_duration(now() - least(p.heard_at, p.counted_from))
        ),
        format(
            '%s If it is gone for good, run `select ops.forget_programs(%L, %L)`.',
            core.restart_advice(p), p.host, p.name
        )
    from ops.programs as judged
    inner join core.programs as p on judged.host = p.host and judged.name = p.name
    where judged.state = 'silent';

    -- The API processes take over from the lane, and PostgreSQL from the route engine.
    return query
    with last_of_kind as (
        select distinct on (p.kind) p as program
        from core.programs as p
        where p.kind not in ('sos', 'routing')
        order by p.kind asc, p.is_stopped asc, p.heard_at desc
    )

    select
        'programs', 'red',
        format(
            'No program of the kind %s runs. The last one was %s on %s, and has been stopped for %s.',
            (k.program).kind, (k.program).name, (k.program).host,
            core.format_duration(now() - least((k.program).heard_at, (k.program).counted_from))
        ),
        core.restart_advice(k.program)
    from last_of_kind as k
    where
        (k.program).is_stopped
        and (k.program).counted_from < now() - core.threshold_time('program_absent_red_s')
        and not core.awaits_program((k.program).heard_at);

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
'Lists the programs that are dead or frozen, and the needed kinds of which none runs any more, for ops.verdict.';
