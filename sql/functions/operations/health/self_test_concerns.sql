create or replace function core.self_test_concerns() returns table (concern text, state text, says text, remedy text)
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
begin
    return query
    select 'self_test', v.level, v.sentence, v.advice
    from ops.self_test as t
    cross join core.self_test_problem(clock_timestamp()) as p (sentence)
    cross join lateral (
        values
        (1, p.sentence is not null, 'red', p.sentence, null),
        (2, t.problem is not null, 'yellow', 'The last test failed. ' || t.problem, null),
        (3, t.passed_at is null, 'unknown', 'No test alarm has arrived yet.', 'Check again in two minutes.'),
        (
            4, t.duration_s > core.threshold('self_test_slow_yellow_s'), 'yellow',
            format('The last test alarm took %s s.', round(t.duration_s::numeric, 1)), 'Check the load of the machine.'
        ),
        (
            5, true, 'green',
            format(
                'the last test alarm arrived %s s ago, and took %s s',
                round(t.age_s::numeric), round(t.duration_s::numeric, 1)
            ),
            null
        )
    ) as v (place, applies, level, sentence, advice)
    where v.applies
    order by v.place
    limit 1;
end
$$;

comment on function core.self_test_concerns() is
'Judges the self-test of the alarm, for ops.verdict.';
