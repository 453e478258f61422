create or replace function core.ai_cost(
    p_provider text, p_model text, p_tier text,
    p_input_tokens integer, p_cached_tokens integer, p_output_tokens integer,
    p_listed numeric, p_at timestamptz
) returns numeric
language sql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
select coalesce(
    (
        select (
            greatest(p_input_tokens - p_cached_tokens, 0) * p.input
            + p_cached_tokens * p.cached_input + p_output_tokens * p.output
        ) / 1000000
        from core.ai_prices as p
        where p.provider = p_provider and p.model = p_model and p.valid_from <= p_at
        order by p.valid_from desc
        limit 1
    ),
    p_listed
) * case p_tier when 'standard' then 1 else 0.5 end
$$;

comment on function core.ai_cost(text, text, text, integer, integer, integer, numeric, timestamptz) is
'Returns the cost of a model call in US dollars, from the prices in core.ai_prices. If the model has no price there, it uses p_listed, the list price of the call in the provider''s standard service tier. The service tiers flex and batch cost half. Returns null if no price is known.';
grant execute on function core.ai_cost(text, text, text, integer, integer, integer, numeric, timestamptz) to saferoute_tasks;
