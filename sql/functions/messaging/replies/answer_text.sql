create or replace function core.answer_text(
    p_channel text, p_from text, p_reply core.reply, p_at timestamptz, out answer jsonb, out delivery_ids uuid[]
) returns record
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_text text;
    v_is_masked boolean;
    v_matched record;
    v_best core.questions;
    v_is_ambiguous boolean;
    v_shown text;
begin
    select
        array_agg(m.question order by m.ordinality) filter (where m.is_match) as questions,
        array_agg(m.event order by m.ordinality) filter (where m.is_match) as events,
        array_agg(m.meaning order by m.ordinality) filter (where m.is_match) as meanings,
        count(distinct m.sender || (m.question).user_id) filter (where m.is_match) as people,
        bool_or((m.question).state = 'waiting' or m.event in ('sos', 'not_safe')) filter (where m.is_match) as matters,
        bool_and(m.is_mentioned and m.event in ('explain', 'doubt')) filter (where m.is_match) as is_for_all,
        bool_or(core.is_good_news(m.meaning) or m.meaning = 'reaction') filter (where m.is_match) as is_calm,
        array_agg((m.question).user_id) filter (where m.is_match or m.sender = 'walker') as user_ids,
        (array_agg(m.question order by m.ordinality) filter (where m.sender = 'walker'))[1] as own,
        min(m.meaning) filter (where m.is_match and m.sender = 'walker') as own_meaning
    into v_matched
    from core.match_reply(p_channel, p_from, p_reply, coalesce(p_at, clock_timestamp())) with ordinality as m;
    v_best := v_matched.questions[1];
    v_is_ambiguous := v_matched.people > 1 and v_matched.matters and not v_matched.is_for_all;
    v_text := core.without_codes(p_reply, p_from, (v_matched.own).user_id, v_matched.user_ids);
    -- Whether words are news depends on what the page shows of them: "OK ****" is none.
    v_is_masked := v_text <> p_reply.words and v_text = p_reply.masked;
    v_text := left(v_text, 1000);

    -- Whatever else they answer, her words may be bad news about herself. An SOS carries them itself.
    if v_matched.events[1] = 'sos' and not v_is_ambiguous then
        perform core.keep_watching(v_best.user_id, true);
    elsif not v_matched.is_calm or v_matched.own_meaning is not null then
        v_shown := core.pass_on_text(
            v_matched.own, v_matched.own_meaning, v_text, p_at,
            (core.reading_of(p_reply, 'walker', null, v_is_masked)).is_courtesy
        );
    end if;

    if v_best.kind is null then
        answer := '{"result": "unknown"}';
    elsif v_is_ambiguous then
        select w.answer, w.delivery_ids into answer, delivery_ids
        from core.ask_whom(v_matched.questions, v_matched.meanings) as w;
    elsif v_best.contact_id is null then
        answer := core.answer_walker(
            v_best, v_matched.events[1], v_matched.meanings[1], v_text, v_shown is not distinct from 'open', p_at
        );
        -- She must know who can read her words.
        answer := answer || case
            when v_shown = 'kept' then '{"advice": "words_are_kept"}'
            when v_shown is distinct from 'closed' then '{}'
            when answer ->> 'template' = 'reply_idle' then '{"template": "reply_shown_closed"}'
            else '{"advice": "words_are_shown"}'
        end::jsonb;
    else
        -- One reply answers all open alerts of a walker.
        for v_nth in reverse cardinality(v_matched.questions)..1 loop
            continue when v_nth > 1 and (v_matched.questions[v_nth].state, v_matched.questions[v_nth].is_drill)
                <> ('waiting', v_best.is_drill);
            answer := core.answer_contact(
                v_matched.questions[v_nth], v_matched.events[v_nth], p_channel, v_text, p_at,
                core.reading_of(p_reply, 'contact', v_matched.questions[v_nth].from_name, v_is_masked)
            );
            delivery_ids := delivery_ids || v_matched.questions[v_nth].delivery_id;
        end loop;
    end if;

    if core.is_hiding((v_matched.own).user_id) then
        answer := null;
    elsif p_channel = 'sms' and not v_best.is_drill then
        answer := answer || jsonb_strip_nulls(jsonb_build_object(
            'emergency_number', core.walker_emergency_number(v_best.user_id)
        ));
    end if;
end
$$;

comment on function core.answer_text(text, text, core.reply, timestamptz) is
'Acts on a text from a number or chat. Returns our answer, which is null during the sender''s own silent alert, and '
'the messages that it refers to. If the text fits two people, we ask who is meant. The caller must have read the text '
'with core.read_reply, and then have locked the walkers.';
grant execute on function core.answer_text(text, text, core.reply, timestamptz) to saferoute_tasks;
