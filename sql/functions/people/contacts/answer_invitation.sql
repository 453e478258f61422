create or replace function core.answer_invitation(p_contact core.contacts, p_state text, p_means text)
returns core.contacts
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_contact core.contacts;
begin
    -- A reply is recorded by its number instead (ops.record_opt_out).
    perform set_config('saferoute.records', 'off', true) where p_means = 'reply';
    update core.contacts as c set
        state = p_state,
        answered_at = now(),
        ask_again_at = now() + interval '1 year',
        times_asked = 0,
        code_digest = null,
        code_expires_at = null,
        code_tries = 0
    where c.contact_id = p_contact.contact_id
    returning c.* into v_contact;
    perform set_config('saferoute.records', '', true);
    update core.alert_recipients as h set state = p_state where h.user_id = v_contact.user_id and h.address = v_contact.address;
    perform core.record_consent(v_contact, case p_state when 'accepted' then 'given' else p_state end, p_means);
    perform ops.review_alerts(v_contact.user_id);
    if p_state = 'withdrawn' then
        perform ops.report_lost_contact(v_contact.contact_id);
    end if;
    return v_contact;
end
$$;

comment on function core.answer_invitation(core.contacts, text, text) is
'Records a contact''s answer and invalidates the invitation code. p_state is accepted, declined or withdrawn, and p_means is link, code, reply or account. The walker is told of a withdrawal.';
grant execute on function core.answer_invitation(core.contacts, text, text) to saferoute_api, saferoute_tasks;
