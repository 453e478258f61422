-- Texts that AI models write about stretches of walks. A model's provider receives only geohash cells, hours and crime
-- counts, all of which come from core.segment_texts.
create table if not exists core.ai_models (
    is_review boolean primary key,
    provider text not null,
    model text not null,
    prompt_version integer not null,
    is_stand_in boolean not null,
    offered_at timestamptz not null default clock_timestamp(),
    error text,
    closed_until timestamptz
);
comment on table core.ai_models is 'The models that workers can currently call.';
comment on column core.ai_models.is_review is 'True for the strong model, which reviews important texts, and false for the light model, which writes them first.';
comment on column core.ai_models.prompt_version is 'The version of the prompt that workers use. A new version leads to new texts.';
comment on column core.ai_models.is_stand_in is 'Whether this is the imitation of a model that the local profile uses instead of a real provider.';
comment on column core.ai_models.offered_at is 'When a worker last reported that it can call the model. The model counts as unavailable two minutes after this time.';
comment on column core.ai_models.error is 'Why the last call failed, such as a revoked key or an exhausted budget; null once a call has succeeded again.';
comment on column core.ai_models.closed_until is 'The model is not called before this time.';

create table if not exists core.review_rules (
    rule text primary key,
    min_risk float8 not null check (min_risk between 0 and 1),
    min_difference smallint not null check (min_difference between 0 and 2)
);
comment on table core.review_rules is 'Rules that select which of the light model''s texts are reviewed by the strong model. A text is reviewed if it meets both thresholds of any rule. ops.ai_reviews shows the effect.';
comment on column core.review_rules.min_risk is 'The rule matches only if the risk computed from crime data is at least this value.';
comment on column core.review_rules.min_difference is 'The rule matches only if the light model''s judgement differs from the computed risk by at least this many steps on the scale low, medium, high.';
insert into core.review_rules (rule, min_risk, min_difference) values
('high risk', 0.8, 0), ('uncertain', 0, 2)
on conflict (rule) do nothing;

create table if not exists core.segment_texts (
    cell text collate "C" not null check (length(cell) = 7),
    week_part smallint not null check (week_part between 1 and 6),
    language text not null,
    version text not null,
    model text not null,
    prompt_version integer not null,
    is_review boolean not null,
    provider text not null,
    is_stand_in boolean not null,
    figures jsonb not null,
    data_period tstzrange not null,
    risk float8 not null,
    tier text not null default 'standard' check (tier in ('standard', 'batch')),
    state text not null default 'queued' check (state in ('queued', 'ready', 'failed')),
    findings jsonb,
    judgement smallint check (judgement between 0 and 2),
    dropped smallint not null default 0,
    asked_at timestamptz not null default clock_timestamp(),
    due_at timestamptz not null,
    attempts smallint not null default 0,
    claim_id uuid,
    number_in_claim smallint,
    claimed_until timestamptz,
    written_at timestamptz,
    written_by text,
    error text,
    primary key (cell, week_part, language, version, model, prompt_version),
    check ((state = 'ready') = (findings is not null))
);
comment on table core.segment_texts is 'Texts that AI models have written about geohash cells. When a cell''s crime counts change, a new text is written with a new version.';
comment on column core.segment_texts.cell is 'Geohash of seven characters: about 100 m by 150 m.';
comment on column core.segment_texts.week_part is 'The part of the week, as in core.week_part.';
comment on column core.segment_texts.version is 'A digest of the column figures, so that changed crime counts lead to a new text.';
comment on column core.segment_texts.model is 'The model that is called to write the text.';
comment on column core.segment_texts.is_review is 'Whether this is the strong model''s review of a text that the light model wrote.';
comment on column core.segment_texts.figures is 'The cell''s crime counts, from core.cell_figures. This is all that the model learns about the place.';
comment on column core.segment_texts.data_period is 'The period that the figures cover.';
comment on column core.segment_texts.risk is 'The risk computed from crime data, 0 to 1, of the stretch of a walk for which the text was first requested. The rules in core.review_rules are compared with this value.';
comment on column core.segment_texts.tier is 'The pricing tier: standard, or batch (written overnight at half the price). If a user requests a text that is still queued as batch, its tier changes to standard.';
comment on column core.segment_texts.findings is 'The findings (crime counts and advice) that the model chose to mention, as sentences built by core.checked_findings: [{"kind": ..., "text": ..., "rests_on": [offence classes]}].';
comment on column core.segment_texts.judgement is 'The model''s estimate of the risk: 0 low, 1 medium, 2 high. It is never shown, only compared with the statistical risk.';
comment on column core.segment_texts.dropped is 'The number of the model''s findings that core.checked_findings rejected.';
comment on column core.segment_texts.due_at is 'The latest time at which the model is called. Until then the text may wait, so that one call can write several texts.';
comment on column core.segment_texts.attempts is 'How many times a model was called for this text, not counting calls that failed for reasons unrelated to the text. After five attempts, the state becomes failed.';
comment on column core.segment_texts.claim_id is 'The id of the current lease. Only its holder may store the result.';
comment on column core.segment_texts.number_in_claim is 'The text''s number, counted from 1, among the texts that one prompt asks for.';
comment on column core.segment_texts.claimed_until is 'The text cannot be claimed before this time, because a worker holds it or a retry is scheduled.';
comment on column core.segment_texts.written_by is 'The version of the model, as the provider names it.';
comment on column core.segment_texts.error is 'Why the last attempt failed.';
create index if not exists segment_texts_queued on core.segment_texts (due_at) where state = 'queued';
create index if not exists segment_texts_claim on core.segment_texts (claim_id) where claim_id is not null;
create index if not exists segment_texts_asked on core.segment_texts (asked_at);

create table if not exists core.cell_figures_kept (
    city_id integer references core.cities on delete cascade,
    cell text collate "C",
    week_part smallint,
    as_of timestamptz not null,
    figures jsonb not null,
    primary key (city_id, cell, week_part)
);
comment on table core.cell_figures_kept is 'The cached crime counts of each cell, as core.cell_figures returns them.';
comment on column core.cell_figures_kept.as_of is 'The value of core.city_risk.refreshed_at when the figures were counted. They are counted again when it changes.';

create table if not exists core.route_analyses (
    analysis_id uuid primary key,
    user_id uuid not null,
    city_id integer not null references core.cities on delete cascade,
    language text not null,
    walked_at timestamptz not null,
    week_part smallint not null,
    data_period tstzrange,
    stretches jsonb not null,
    asked_at timestamptz not null default clock_timestamp()
);
comment on table core.route_analyses is 'Requested analyses of walks, kept for a day.';
comment on column core.route_analyses.analysis_id is 'The analysis id, generated by the app.';
comment on column core.route_analyses.user_id is 'The user who requested the analysis and can see it.';
comment on column core.route_analyses.city_id is 'The city whose crime data is used.';
comment on column core.route_analyses.language is 'The language of the texts.';
comment on column core.route_analyses.week_part is 'The part of the week, as in core.week_part.';
comment on column core.route_analyses.data_period is 'The period that the figures cover.';
comment on column core.route_analyses.asked_at is 'When the analysis was requested.';
comment on column core.route_analyses.walked_at is 'The time of the analysed walk.';
comment on column core.route_analyses.stretches is 'The walk''s stretches in order, as objects with the keys from_m, to_m, risk, covered_share, cell, figures, isolated_m, isolation_reason and is_dark.';
create index if not exists route_analyses_user on core.route_analyses (user_id);
create index if not exists route_analyses_city on core.route_analyses (city_id);
create index if not exists route_analyses_asked on core.route_analyses (asked_at);

create table if not exists core.text_batches (
    job text primary key,
    provider text not null,
    calls jsonb not null,
    begun_at timestamptz not null default clock_timestamp()
);
comment on table core.text_batches is 'Batch jobs in which models write texts overnight, at half the price.';
comment on column core.text_batches.job is 'The provider''s name for the job. Until we know that the provider has accepted the job, it is "unconfirmed/" followed by our own label for the job.';
comment on column core.text_batches.calls is 'The job''s calls, in the order of its responses. Each is an object with a claim_id from core.segment_texts and a call_id from core.ai_calls.';

create table if not exists core.analysis_phrases (
    language text not null,
    phrase text not null,
    words text not null,
    primary key (language, phrase)
);
comment on table core.analysis_phrases is 'All the phrases used in analyses. A model only chooses among them.';
comment on column core.analysis_phrases.phrase is 'The key of the phrase. The keys hours_1 to hours_6 name the six parts of the week (core.week_part).';
comment on column core.analysis_phrases.words is 'The text, in which {names} in braces are placeholders for figures.';

grant select on core.ai_models, core.analysis_phrases to saferoute_api, saferoute_tasks;
grant select on core.review_rules to saferoute_tasks;
-- The API may request texts, but only workers may write their content.
grant select, insert (
    cell, week_part, language, version, model, prompt_version, is_review, provider, is_stand_in, figures, data_period, risk, due_at
), update (tier, claim_id, claimed_until, asked_at, due_at) on core.segment_texts to saferoute_api;
grant select, insert, update, delete on core.segment_texts to saferoute_tasks;
grant insert, update on core.ai_models to saferoute_tasks;
grant select, insert on core.route_analyses to saferoute_api;
grant select, insert, update on core.cell_figures_kept to saferoute_api, saferoute_tasks;
grant select (city_id, refreshed_at, absent_periods) on core.city_risk to saferoute_api, saferoute_tasks;
-- Workers need these columns to count crimes for the overnight batch of texts. They get no column that reveals who
-- reported a crime.
grant select (source, occurred_at, time_precision, category, published_category, cell, geom) on core.crime_data to saferoute_tasks;
grant select on core.crime_categories to saferoute_tasks;
grant select on core.route_analyses to saferoute_tasks;
grant select, insert, delete on core.text_batches to saferoute_tasks;

insert into core.user_data (relation, user_column, erase_order, erase_with, description) values
('core.route_analyses', 'user_id', 49, null, 'Walks that you have had analysed in the last day.')
on conflict (relation) do update set
    user_column = excluded.user_column,
    erase_order = excluded.erase_order,
    erase_with = excluded.erase_with,
    description = excluded.description;

insert into core.error_codes (code, http_status, message, hint) values
('SR120', 404, 'You have no such analysis.', 'Ask for it again with analyze_route: analyses are kept for a day.'),
('SR121', 409, 'This analysis id belongs to another analysis.', 'Make a new UUID for each analysis.')
on conflict (code) do update set
    http_status = excluded.http_status, message = excluded.message, hint = excluded.hint;

insert into core.endpoint_classes (class, is_priority, description) values
('analyses', false, 'Analyses of walks, for which models may be asked.')
on conflict (class) do update set is_priority = excluded.is_priority, description = excluded.description;
insert into core.rate_limits (class, subject, amount, window_s, is_hard) values
('analyses', 'user', 30, 60, false),
('analyses', 'ip', 60, 60, false)
on conflict (class, subject, api_key_id) do nothing;
insert into core.endpoints (endpoint, class, is_repeatable) values
('analyze_route', 'analyses', true)
on conflict (endpoint) do update set class = excluded.class, is_repeatable = excluded.is_repeatable;
