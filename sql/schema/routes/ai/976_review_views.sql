create or replace view ops.ai_reviews as
select
    t.provider,
    t.model,
    t.is_review,
    count(*) as texts,
    count(r.model) as reviewed,
    round(count(r.model)::numeric / count(*), 3) as reviewed_share,
    round(avg((r.judgement = t.judgement)::integer), 3) as agreed_share,
    sum(jsonb_array_length(t.findings)) as findings,
    sum(t.dropped) as dropped,
    round(sum(t.dropped)::numeric / nullif(sum(t.dropped) + sum(jsonb_array_length(t.findings)), 0), 3) as dropped_share
from core.segment_texts as t
left join core.segment_texts as r
    on
        t.cell = r.cell and t.week_part = r.week_part and t.language = r.language and t.version = r.version
        and r.is_review and r.state = 'ready' and not t.is_review
where t.state = 'ready'
group by t.provider, t.model, t.is_review;

comment on view ops.ai_reviews is 'How often the strong model, which reviews texts, agrees with the light model, which writes them first. It covers the texts that are currently stored.';
comment on column ops.ai_reviews.is_review is 'Whether this is the strong model.';
comment on column ops.ai_reviews.reviewed is 'The number of texts that the strong model has reviewed.';
comment on column ops.ai_reviews.agreed_share is 'The share of reviewed texts for which both models gave the same judgement of low, medium or high risk.';
comment on column ops.ai_reviews.findings is 'The number of findings that are shown to users.';
comment on column ops.ai_reviews.dropped is 'The number of findings that were discarded because the crime counts did not support them. They are never shown.';
grant select on ops.ai_reviews to operator;

create or replace view ops.ai_models as
select
    m.provider,
    m.model,
    m.is_review,
    case
        when m.offered_at < now() - interval '2 minutes' then 'not offered'
        when m.closed_until > now() then 'closed'
        when m.error is not null then 'failing'
        else 'well'
    end as state,
    m.error,
    m.closed_until,
    m.offered_at
from core.ai_models as m;

comment on view ops.ai_models is 'The AI models, their state and their last error.';
comment on column ops.ai_models.is_review is 'Whether this is the strong model, which reviews important texts.';
comment on column ops.ai_models.state is 'One of well, failing (the last call returned no text), closed (it is not called until closed_until) or not offered (no running worker is configured for it).';
comment on column ops.ai_models.error is 'Why the last call failed.';
grant select on ops.ai_models to operator;
