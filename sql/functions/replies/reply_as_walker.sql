create or replace function core.reply_as_walker(
    p_from text,
    p_text text,
    p_at timestamptz,
    p_is_contact boolean,
    out link core.check_in_links,
    out language text,
    out meaning text,
    out is_waiting boolean,
    out is_certain boolean,
    out is_cry boolean,
    out is_yes boolean
)
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_user_id uuid;
    v_warning record;
begin
    select u.user_id, lower(split_part(u.language, '-', 1)) into v_user_id, language
    from core.users as u where u.phone = any(core.sender_numbers(p_from)) limit 1;
    if not found then
        return;
    end if;
    meaning := core.reply_meaning(p_text, 'walker');
    is_certain := meaning <> 'unclear' and core.reply_is(p_text, case meaning when 'yes' then 'home' else 'own_help' end);
    is_cry := meaning = 'help';
    is_yes := meaning = 'yes';
    -- A walker who has called for help cannot be expected to answer a question.
    is_certain := is_certain or is_cry and exists (select from core.shown_open_alerts as a where a.user_id = v_user_id and a.cause = 'sos' and not a.is_drill);
    meaning := case when is_certain and meaning = 'yes' then 'home' else meaning end;
    select l as link, w.state into v_warning
    from core.check_in_links as l
    inner join core.watches as w on l.journey_id = w.journey_id
    where l.user_id = v_user_id and l.expires_at > clock_timestamp() and date_trunc('second', l.made_at) <= coalesce(p_at, 'infinity')
    order by w.state in ('late', 'overdue') desc, w.state = 'ended', l.made_at desc
    limit 1;
    link := v_warning.link;
    link.user_id := v_user_id;
    is_waiting := (v_warning.state in ('late', 'overdue')) is true;
    if meaning = 'home' and coalesce(v_warning.state, 'ended') = 'ended' then
        -- She need not wait until she is asked.
        link.expires_at := clock_timestamp() + interval '1 hour';
        link.journey_id := coalesce((
            select w.journey_id from core.watches as w
            where w.user_id = v_user_id and w.state not in ('planned', 'ended') and w.starts_at <= coalesce(p_at, 'infinity')
            order by w.starts_at desc limit 1
        ), link.journey_id);
    end if;
    -- Without a warning there is nothing to say yes to. But she may cry for help, or write to the contacts of her alert.
    -- From somebody who is not out walking, HELP alone is the carriers' keyword for information.
    if link.journey_id is null and (meaning in ('yes', 'home') or (not is_certain or core.reply_words(p_text) = 'help ') and not exists (
        select from (
            select a.ended_at from core.shown_alerts as a where a.user_id = v_user_id and not a.is_drill
            union all
            select w.ended_at from core.watches as w where w.user_id = v_user_id
        ) as e
        where e.ended_at is null or not p_is_contact and e.ended_at > now() - interval '24 hours'
    )) then
        meaning := null;
    end if;
end
$$;

comment on function core.reply_as_walker(text, text, timestamptz, boolean) is
'Reads an SMS as one about its sender''s own walk. meaning is yes, home, help or unclear, or null if the SMS cannot be about her. is_certain says that it can be about nobody else, and is_waiting that a warning awaits her answer. is_cry and is_yes say that its words are a cry for help or a yes, whoever it is about. All results are null if the sender has no account. p_is_contact says that she has had alerts of others.';
grant execute on function core.reply_as_walker(text, text, timestamptz, boolean) to saferoute_tasks;
