-- migration: data slow
-- also applied as sha256:b785169be9ec6a5337d882c74de4374c7861b3aadf76fea56cc96de630c78f68
-- Ask each contact to confirm a year after they agreed. If that day has passed, ask within 30 days at the same hour, so
-- that an upgrade neither wakes anybody nor sends all the messages at once.
update core.contacts as c set
    ask_again_at = c.answered_at + interval '1 day' * greatest(
        365, extract(day from now() - c.answered_at) + 1 + floor(random() * 30)
    )
where c.state = 'accepted' and c.answered_at is not null;

alter table core.message_limits validate constraint message_limits_scope_check;
