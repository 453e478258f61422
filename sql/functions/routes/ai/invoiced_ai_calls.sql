create or replace function core.invoiced_ai_calls(
    p_provider text, p_begins_at timestamptz, p_ends_at timestamptz, p_in_tokens boolean
) returns table (model text, recorded numeric, possibly_more numeric, possibly_less numeric)
language sql stable strict parallel safe security invoker
set search_path = core, public, pg_temp
as $$
with calls as (
    select
        c.model,
        c.state,
        case when p_in_tokens then c.input_tokens + c.output_tokens else c.cost end as amount,
        c.asked_at >= p_begins_at as is_in_period,
        c.tier = 'batch' and c.asked_at >= p_ends_at - interval '1 day' as is_last_days_batch
    from core.ai_calls as c
    where
        c.provider = p_provider and c.state <> 'free' and c.asked_at < p_ends_at
        and c.asked_at >= case when c.tier = 'batch' then p_begins_at - interval '1 day' else p_begins_at end
)

select
    c.model,
    coalesce(sum(c.amount) filter (where c.is_in_period and c.state = 'settled'), 0) as recorded,
    coalesce(sum(c.amount) filter (where not c.is_in_period or c.state = 'reserved'), 0) as possibly_more,
    coalesce(sum(c.amount) filter (where c.is_last_days_batch and c.state = 'settled'), 0) as possibly_less
from calls as c
group by c.model
$$;

comment on function core.invoiced_ai_calls(text, timestamptz, timestamptz, boolean) is
'Sums by model the calls that belong on a provider''s invoice for a period, in US dollars or in tokens. The invoice '
'may add the calls with an unknown outcome and the batches of the day before (possibly_more). It may lack the batches '
'of its last day, which can end in the next period (possibly_less).';
