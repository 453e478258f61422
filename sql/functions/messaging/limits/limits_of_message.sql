create or replace function core.limits_of_message(
    p_message core.outbound_messages, p_purpose text
) returns table (scope text, subject text, period interval, amount numeric, counted numeric)
language sql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
with subjects (n, scope, subject, counted, purposes) as (
    values
    (1, p_purpose, encode(sha256(uuid_send(p_message.user_id)), 'hex'), 1, '{invitations,arrivals,warnings,notices,recoveries}'::text []),
    (2, 'number', encode(sha256(convert_to(p_message.address, 'UTF8')), 'hex'), 1, '{codes,invitations}'),
    (3, 'prefix', p_message.prefix, 1, '{codes,invitations}'),
    (4, 'country', p_message.country, 1, '{codes,invitations,arrivals,notices,recoveries,takeovers}'),
    (5, 'spend', '*', p_message.cost, '{codes,invitations,arrivals,notices,recoveries,takeovers}')
),
limits as (
    select s.n, s.scope, s.subject, l.period, l.amount, s.counted
    from subjects as s
    inner join core.message_limits as l
        on l.channel = p_message.channel and s.scope = l.scope and l.subject = (
            select m.subject from core.message_limits as m
            where m.channel = p_message.channel and m.scope = s.scope and m.subject in ('*', s.subject)
            order by m.subject = '*'
            limit 1
        )
    where p_purpose = any(s.purposes) and s.subject is not null
)
select a.scope, a.subject, a.period, a.amount, a.counted
from (
    select l.* from limits as l
    union all
    -- Let invitations, arrival messages and notices use only a fraction of the per-country and spending limits. The rest is
    -- reserved for one-time codes and undo links, without which nobody can sign up or reset a password.
    select 6, 'invitation_share', l.subject, l.period, l.amount * s.invitation_share, l.counted
    from limits as l
    cross join core.site as s
    where l.scope in ('country', 'spend') and p_purpose not in ('codes', 'recoveries', 'takeovers')
) as a
order by a.n, a.period
$$;
comment on function core.limits_of_message(core.outbound_messages, text) is
'Returns the sending limits that apply to a message, in the order in which they are checked. Each row has the limit''s amount and time window, the key (subject) under which the message is counted, and how much the message counts. p_purpose is codes, invitations, arrivals, warnings, notices, recoveries or takeovers. The last is for a main address that was removed, and has no per-account limit, which an intruder could use up. Warnings have only a per-account limit, so that other users'' messages can never block a warning.';
grant execute on function core.limits_of_message(core.outbound_messages, text) to saferoute_api, saferoute_auth, saferoute_tasks;
