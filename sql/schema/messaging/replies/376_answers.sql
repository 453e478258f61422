-- The kinds of question, and the event that each answer is. core.match_reply reads these rules.
create or replace view core.question_kinds as
select
    k.kind,
    k.sender,
    k.lasts::interval as lasts,
    coalesce(k.once_answered, k.kind) as once_answered
from (
    values
    ('ok', 'walker', '30 minutes', null), -- "Are you OK?"
    ('home', 'walker', '30 minutes', 'ok'), -- "Are you home?"
    ('help', 'contact', null, null), -- "Reply OK if you will help."
    ('safe', 'contact', null, 'help'), -- "Is she safe?"
    -- These messages ask nothing, but people answer them.
    ('stand_by', 'contact', null, null), -- "Someone is helping", or our answer to "I can't".
    ('all_clear', 'contact', '30 minutes', null),
    ('no_all_clear', 'contact', '30 minutes', null),
    ('arrival', 'contact', '30 minutes', null),
    -- A former contact's answer counts for nothing, but must not be taken for one about somebody else.
    ('withdrawn', 'contact', '30 minutes', null),
    -- A person with an account need not wait to be asked. She has called for help, is or was out, or neither.
    ('in_sos', 'walker', null, null),
    ('out', 'walker', null, null),
    ('idle', 'walker', null, null)
) as k (kind, sender, lasts, once_answered);
comment on view core.question_kinds is 'The kinds of question that a reply can answer.';
comment on column core.question_kinds.sender is 'Who answers: the walker herself, or a contact.';
comment on column core.question_kinds.lasts is
'How long it competes with newer questions if nothing waits for its answer; null for as long as it exists.';
comment on column core.question_kinds.once_answered is 'The kind by which further replies are read.';

create or replace view core.answers as
select
    k.kind,
    m.meaning,
    a.event,
    a.rank
from (
    values
    ('in_sos out idle', 'own_help', 'sos', 0),
    ('in_sos', 'help', 'sos', 0),
    ('ok home in_sos out', 'home key_2', 'arrive', 2),
    ('home', 'yes arrived', 'arrive', 2),
    ('ok', 'yes arrived', 'check_in', 2),
    ('ok home', 'ok coming key_1', 'check_in', 2),
    ('ok home', 'no', 'deny', 2),
    ('help safe stand_by', 'safe', 'close', 2),
    ('safe', 'yes key_2', 'close', 2),
    ('help stand_by', 'yes', 'acknowledge', 2),
    ('help safe', 'ok', 'acknowledge', 2),
    ('help safe stand_by', 'coming key_1', 'acknowledge', 2),
    ('help stand_by all_clear', 'missing', 'not_safe', 2),
    ('help safe stand_by', 'cannot', 'decline', 2),
    ('help stand_by', 'no', 'decline', 2),
    ('safe', 'key_3', 'decline', 2),
    ('safe', 'no missing', 'not_safe', 2),
    ('all_clear no_all_clear withdrawn', 'yes ok coming safe cannot', 'ignore', 2),
    ('all_clear no_all_clear withdrawn', 'no', 'explain', 2),
    ('no_all_clear withdrawn', 'missing', 'explain', 2),
    ('arrival stand_by', 'ok', 'ignore', 2),
    -- "Call the police" may be about anybody.
    ('out', 'help', 'sos', 3),
    ('safe', 'help', 'not_safe', 3),
    ('help stand_by', 'help', 'doubt', 3),
    ('all_clear no_all_clear withdrawn', 'help', 'explain', 3),
    ('idle', 'help', 'explain', 4),
    ('arrival', 'missing help', 'doubt', 4)
) as a (kinds, meanings, event, rank)
cross join string_to_table(a.kinds, ' ') as k (kind)
cross join string_to_table(a.meanings, ' ') as m (meaning);
comment on view core.answers is
'The event that each answer to each kind of question is. A reply that has no row is only explained.';
comment on column core.answers.meaning is 'A result of core.reply_meaning, or a key in a call. A button is key_1.';
comment on column core.answers.event is 'What core.answer_walker or core.answer_contact does.';
comment on column core.answers.rank is 'If a reply fits several questions, the lowest rank wins.';

grant select on core.question_kinds, core.answers to saferoute_tasks;
