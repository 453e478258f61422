-- Tests which queued analysis texts are grouped into one model call, and which texts of the light (cheaper) model the
-- strong model reviews.
select plan(17);

select
    tasks.offer_ai_model(false, 'gemini', 'light', 1, false),
    tasks.offer_ai_model(true, 'gemini', 'strong', 1, false);

-- Queues the texts numbered p_from to p_to, as if they had been requested the interval p_ago before now.
create function pg_temp.ask(p_from integer, p_to integer, p_ago interval default '0', p_language text default 'en') returns void
language sql volatile
as $$
insert into core.segment_texts (
    cell, week_part, language, version, model, prompt_version, is_review, provider, is_stand_in, figures, data_period, risk, asked_at, due_at)
select 'cell' || lpad(n::text, 3, '0'), 1, p_language, 'v', 'light', 1, false, 'gemini', false,
    '{"robbery": {"crimes": 2, "timed": 2, "then": 1}}', '[2019-01-01,2020-01-01)', n / 100.0,
    clock_timestamp() - p_ago, clock_timestamp() - p_ago + interval '5 s'
from generate_series(p_from, p_to) as n
$$;
create function pg_temp.note(p_claim jsonb, p_judgement text, p_but integer default 0) returns jsonb
language sql volatile
as $$
select tasks.note_segment_texts((p_claim ->> 'claim_id')::uuid, jsonb_build_object('segments', (
    select jsonb_agg(jsonb_build_object('segment', s -> 'segment', 'judgement', p_judgement, 'findings', '[]'::jsonb))
    from jsonb_array_elements(p_claim -> 'segments') as s
    where (s ->> 'segment')::integer > p_but)), 'x')::jsonb
$$;
create function pg_temp.texts(p_claim jsonb) returns text
language sql stable
as $$
select concat_ws(' ', p_claim ->> 'model', p_claim ->> 'language', jsonb_array_length(p_claim -> 'segments'))
$$;

select pg_temp.ask(1, 10, '-20 s');
select ok((tasks.claim_segment_texts() ->> 'wait_s')::float8 between 1 and 23, 'ten queued texts wait briefly for more to fill the model call');
select pg_temp.ask(11, 30, '-20 s');
create temporary table claims as select
    1 as n,
    tasks.claim_segment_texts()::jsonb as c;
select is(pg_temp.texts(c), 'light en 25', '25 queued texts are claimed at once for one model call') from claims;
select is(tasks.claim_segment_texts() ->> 'claim_id', null, 'the texts beyond the first 25 stay queued');
select pg_temp.ask(1, 3, '2 s', 'de');
insert into claims select
    2,
    tasks.claim_segment_texts()::jsonb;
select is(pg_temp.texts(c), 'light de 3', 'texts are claimed when their language has had no new request for two seconds') from claims
where n = 2;
update core.segment_texts set due_at = now()
where cell = 'cell030';
insert into claims select
    3,
    tasks.claim_segment_texts()::jsonb;
select is(pg_temp.texts(c), 'light en 5', 'texts are claimed when the oldest is due') from claims
where n = 3;
select is(tasks.claim_segment_texts()::text, null, 'claimed texts cannot be claimed again');

-- Texts that a model leaves out are retried.
select is(pg_temp.note(c, 'low', 23), '{"written": 2, "dropped": 0, "missing": 23, "reviews": 0}', 'a model may leave texts out') from claims
where n = 1;
update core.segment_texts set claimed_until = now()
where claim_id is null;
insert into claims select
    4,
    tasks.claim_segment_texts()::jsonb;
select is(pg_temp.texts(c), 'light en 12', 'retries have half as many texts per call') from claims
where n = 4;

-- Reviews
delete from core.segment_texts;
select pg_temp.ask(70, 94, '2 s');
insert into claims select
    5,
    tasks.claim_segment_texts()::jsonb;
select pg_temp.ask(1, 1, '2 s');
select is(pg_temp.note(c, 'high') ->> 'reviews', '3', 'the strong model reviews one text in eight') from claims
where n = 5;
select results_eq(
    'select cell collate "default" from core.segment_texts where is_review order by cell', '{cell092,cell093,cell094}'::text[], 'the texts of the riskiest cells are chosen for review'
);
insert into claims select
    6,
    tasks.claim_segment_texts()::jsonb;
select is(pg_temp.texts(c), 'light en 1', 'texts for the light model are claimed first') from claims
where n = 6;
update core.segment_texts set asked_at = asked_at - interval '10 s'
where is_review;
select is(tasks.claim_segment_texts() ->> 'wait_s', '0.2', 'reviews wait until the light model has finished');
select is(pg_temp.note(c, 'high') ->> 'reviews', '1', 'a low risk that the model calls high is reviewed too') from claims
where n = 6;
update core.segment_texts set asked_at = asked_at - interval '10 s'
where is_review;
insert into claims select
    7,
    tasks.claim_segment_texts()::jsonb;
select is(pg_temp.texts(c), 'strong en 4', 'all pending reviews share one model call') from claims
where n = 7;
select is(pg_temp.note(c, 'low') ->> 'written', '4', 'the strong model''s different judgement is stored') from claims
where n = 7;
select results_eq(
    'select texts, reviewed, agreed_share from ops.ai_reviews where not is_review', $$values (26::bigint, 4::bigint, 0.000)$$,
    'operators see how often the models disagree'
);
delete from core.segment_texts;
update core.ai_models set offered_at = now() - interval '3 minutes'
where is_review;
select pg_temp.ask(70, 94, '2 s');
select is(pg_temp.note(tasks.claim_segment_texts()::jsonb, 'high') ->> 'reviews', '0', 'without a strong model there are no reviews');
