create or replace function core.message_text(
    p_template text, p_channel text, p_language text, p_address text, p_emergency_number text,
    p_omits_request boolean default false, p_advice text default null, p_has_notice boolean default true,
    p_has_quotes boolean default false
) returns json
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_text constant json := core.message_template(p_template, p_channel, p_language);
    v_body text := v_text ->> 'body';
    v_name constant text := core.service_name();
    v_one_way text;
    v_channel record;
    v_phrase core.reply_requests;
begin
    select k.texts_of, k.takes_replies, (select upper_inf(t.outage) from core.self_test as t) as is_outage
    into v_channel
    from core.channels as k where k.channel = p_channel;
    if v_text is null then
        return null;
    end if;
    if v_channel.texts_of = 'sms' and not p_has_notice then
        v_body := replace(v_body, coalesce(core.message_template('notice', 'sms', p_language) ->> 'body', ''), '');
    end if;
    v_body := core.with_emergency_number(v_body, p_channel, p_emergency_number);
    if p_advice is not null then
        v_body := overlay(
            v_body placing concat(' ' || (core.message_template(p_advice, 'sms', p_language) ->> 'body'))
            from regexp_instr(v_body, '[.\u0964](?=\s)|$', 1, 1, 1) for 0
        );
    end if;
    -- The quotes follow the first line, where a locked phone shows them.
    if p_has_quotes then
        v_body := case v_channel.texts_of
            when 'web_push' then e'{quotes}\n' || v_body
            else regexp_replace(v_body, '\n|$', e'\n{quotes}\n')
        end;
    end if;
    -- The texts assume that links open and that keys reach us. Those for an outage say the opposite themselves.
    if v_channel.is_outage and concat(p_template, p_advice) !~ 'outage' then
        v_body := concat(v_body, case when v_body ~ '\s$' then '' else ' ' end || (core.message_template(case
            when v_channel.texts_of = 'sms' and strpos(v_body, '{link}') > 0 then 'link_in_outage'
            when v_channel.texts_of = 'voice' and v_text ->> 'body' ~ '\m1\M' then 'keys_in_outage'
        end, 'sms', p_language) ->> 'body'));
    end if;
    -- The name goes in last. Otherwise the dot of "St. Mary's" would end the first sentence.
    if v_channel.texts_of <> 'sms' then
        return json_build_object(
            'subject', core.with_service_name(v_text ->> 'subject', v_name),
            'body', core.with_service_name(v_body, v_name), 'sender_name', v_name
        );
    end if;
    v_one_way := v_body;
    -- Begin with the longest phrase, because it may contain a shorter one.
    for v_phrase in select r.* from core.reply_requests as r where strpos(v_body, r.request) > 0 order by length(r.request) desc loop
        v_one_way := replace(v_one_way, v_phrase.request, v_phrase.one_way);
    end loop;
    if p_omits_request or not v_channel.takes_replies or not (
        select c.takes_replies from core.sms_countries as c
        where starts_with(p_address, '+' || c.country)
        order by length(c.country) desc
        limit 1
    ) then
        v_body := v_one_way;
    end if;
    return json_build_object(
        'subject', v_text ->> 'subject', 'body', core.with_service_name(rtrim(v_body, e' \n'), v_name),
        'one_way_body', core.with_service_name(rtrim(v_one_way, e' \n'), v_name)
    );
end
$$;

comment on function core.message_text(text, text, text, text, text, boolean, text, boolean, boolean) is
'Returns the template for one recipient, like core.message_template, under the service''s name, and with the emergency number unless that is null. The text of an SMS asks for no reply if its channel or country (core.sms_countries) takes none, or with p_omits_request. The template p_advice follows the first sentence, and with p_has_quotes the line {quotes} is added. Without p_has_notice, an SMS does not say that we are no emergency service. An SMS also has one_way_body, which the worker sends instead if the provider takes no replies.';
grant execute on function core.message_text(text, text, text, text, text, boolean, text, boolean, boolean) to saferoute_tasks;
