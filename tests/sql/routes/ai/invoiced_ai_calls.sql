-- Tests which model calls belong on the invoice for March 2025. Each case has a model of its own.
select plan(2);

insert into
    core.ai_calls (
        call_id, feature, provider, model, tier, state, cost, input_tokens, output_tokens, asked_at, ends_by, ended_at
    )
select
    gen_random_uuid(),
    'analysis',
    c.provider,
    c.model,
    c.tier,
    c.state,
    2,
    100,
    10,
    c.at::timestamptz,
    now(),
    case when c.state <> 'reserved' then now() end
from (
    values
    ('first and last', 'gemini', 'standard', 'settled', '2025-03-01 00:00Z'),
    ('first and last', 'gemini', 'flex', 'settled', '2025-03-31 23:59Z'),
    ('unknown outcome', 'gemini', 'standard', 'reserved', '2025-03-10 12:00Z'),
    ('batch of the day before', 'gemini', 'batch', 'settled', '2025-02-28 12:00Z'),
    ('batch in the middle', 'gemini', 'batch', 'settled', '2025-03-30 12:00Z'),
    ('batch of the last day', 'gemini', 'batch', 'settled', '2025-03-31 12:00Z'),
    ('older batch', 'gemini', 'batch', 'settled', '2025-02-27 12:00Z'),
    ('too early', 'gemini', 'standard', 'settled', '2025-02-28 23:59Z'),
    ('too late', 'gemini', 'standard', 'settled', '2025-04-01 00:00Z'),
    ('not billed', 'gemini', 'standard', 'free', '2025-03-10 12:00Z'),
    ('other provider', 'other', 'standard', 'settled', '2025-03-10 12:00Z')
) as c (model, provider, tier, state, at);

select bag_eq(
    $$select * from core.invoiced_ai_calls('gemini', '2025-03-01Z', '2025-04-01Z', false)$$,
    $$values
        ('first and last', 4::numeric, 0::numeric, 0::numeric), ('unknown outcome', 0, 2, 0),
        ('batch of the day before', 0, 2, 0), ('batch in the middle', 2, 0, 0), ('batch of the last day', 2, 0, 2)$$,
    'settled calls of the period count, and unknown outcomes and batches at its ends may explain a difference'
);
select is(recorded, 220::numeric, 'an invoice in tokens counts input and output')
from core.invoiced_ai_calls('gemini', '2025-03-01Z', '2025-04-01Z', true)
where model = 'first and last';
