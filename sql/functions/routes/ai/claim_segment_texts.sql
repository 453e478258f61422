create or replace function tasks.claim_segment_texts(
    p_tier text default 'standard', p_lease interval default '2 minutes', p_most integer default 25
) returns json
language plpgsql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
declare
    -- Debounce: wait until no new text has been queued for this long, so that a burst of requests needs few model
    -- calls.
    v_calm constant interval := '2 seconds';
    -- Use a longer debounce for reviews (the strong model's check of a text), because no user is waiting for them.
    v_reviews_calm constant interval := '10 seconds';
    -- Return a waiting time (wait_s) only if it is shorter than this many seconds. A worker need not schedule a longer
    -- wait, because Celery beat wakes the workers every 30 s anyway.
    v_soon constant integer := 30;
    v_words constant jsonb := core.analysis_words('en');
    v_claim_id constant uuid := gen_random_uuid();
    v_now timestamptz;
    v_call record;
begin
    -- Serialize claims. Two concurrent claims would split texts that fit into one call.
    perform pg_advisory_xact_lock(hashtextextended('saferoute segment texts', 0));
    v_now := clock_timestamp();
    with waiting as (
        select t.provider, t.model, t.prompt_version, t.language, t.is_review, t.is_stand_in, t.attempts,
            count(*) as texts, min(t.due_at) as due_at, max(t.asked_at) as newest_at
        from core.segment_texts as t
        -- Consider only texts whose model is available. The others stay queued until their model is available again, or
        -- until they expire.
        inner join core.ai_models_on_offer() as m
            on m.model = t.model and m.provider = t.provider and m.prompt_version = t.prompt_version and m.is_review = t.is_review
        where t.state = 'queued' and t.tier = p_tier and coalesce(t.claimed_until, '-infinity') <= v_now
        group by t.provider, t.model, t.prompt_version, t.language, t.is_review, t.is_stand_in, t.attempts
    )

    select w.* into v_call
    from waiting as w
    -- Each retry halves the number of texts per call, because a single text may be causing the failure.
    where w.texts >= p_most >> w.attempts
        or w.due_at <= v_now
        or w.newest_at <= v_now - case when w.is_review then v_reviews_calm else v_calm end and not (w.is_review and exists (
            select from core.segment_texts as t where t.state = 'queued' and t.tier = p_tier and not t.is_review
        ))
    order by w.is_review, w.due_at
    limit 1;
    if not found then
        return (
            select json_build_object('wait_s', greatest(0.2, w.wait_s))
            from (
                select extract(epoch from min(
                    greatest(t.claimed_until, least(t.due_at, t.asked_at + case when t.is_review then v_reviews_calm else v_calm end)))
                    - v_now) as wait_s
                from core.segment_texts as t
                inner join core.ai_models_on_offer() as m on m.model = t.model and m.is_review = t.is_review
                where t.state = 'queued' and t.tier = p_tier
            ) as w
            where w.wait_s < v_soon
        );
    end if;
    with chosen as (
        select l.ctid, row_number() over (order by l.due_at, l.cell, l.week_part) as number
        from (
            select t.ctid, t.due_at, t.cell, t.week_part
            from core.segment_texts as t
            where t.state = 'queued' and t.tier = p_tier and coalesce(t.claimed_until, '-infinity') <= v_now
                and (t.provider, t.model, t.prompt_version, t.language, t.is_review, t.attempts)
                = (v_call.provider, v_call.model, v_call.prompt_version, v_call.language, v_call.is_review, v_call.attempts)
            order by t.due_at, t.cell, t.week_part
            limit greatest(1, p_most >> v_call.attempts)
            -- Skip locked rows: a user's request may be moving that text from the overnight batch to the standard
            -- service tier.
            for update skip locked
        ) as l
    )

    update core.segment_texts as t
    set claim_id = v_claim_id, number_in_claim = c.number, claimed_until = v_now + p_lease, attempts = t.attempts + 1
    from chosen as c
    where t.ctid = c.ctid;
    if not found then
        return json_build_object('wait_s', 0.2);
    end if;
    return (
        select json_build_object(
            'claim_id', v_claim_id, 'provider', v_call.provider, 'model', v_call.model, 'language', v_call.language,
            'is_review', v_call.is_review, 'is_stand_in', v_call.is_stand_in,
            'segments', json_agg(json_build_object(
                'segment', t.number_in_claim,
                'hours', v_words ->> ('hours_' || t.week_part),
                'crimes', t.figures) order by t.number_in_claim))
        from core.segment_texts as t
        where t.claim_id = v_claim_id
    );
end
$$;

comment on function tasks.claim_segment_texts(text, interval, integer) is
'Claims up to p_most queued texts for a worker, which asks a model to write them all in one call. Texts are claimed as soon as p_most of them are waiting, or no new text has been queued for two seconds, or the oldest text has reached its due_at. Returns claim_id, provider, model, language, is_review, is_stand_in and segments. Each segment holds only its number, its hours of the week and its crime counts, because no other data may be sent to a provider. If no texts are ready, it returns wait_s instead: the seconds until the worker should try again, or null if that is 30 s or more.';
alter function tasks.claim_segment_texts(text, interval, integer) owner to saferoute_tasks;
grant execute on function tasks.claim_segment_texts(text, interval, integer) to worker;
