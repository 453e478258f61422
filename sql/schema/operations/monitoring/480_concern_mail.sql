-- What the operator has been told by e-mail. See docs/how-to/watch-the-alarm.md.
create table if not exists core.concern_looks (
    is_only_row boolean primary key default true check (is_only_row),
    looked_at timestamptz not null default '-infinity',
    is_finished boolean not null default true
);
comment on table core.concern_looks is 'When a worker last looked for concerns to e-mail to the operator, in one row.';
comment on column core.concern_looks.looked_at is 'When the newest look began.';
comment on column core.concern_looks.is_finished is 'Whether that look has ended, and its e-mail, if it had one, was sent.';
insert into core.concern_looks default values on conflict do nothing;

create table if not exists core.mailed_concerns (
    title text not null,
    is_red boolean not null,
    says text not null,
    began_at timestamptz not null,
    seen_at timestamptz not null,
    cleared_at timestamptz,
    mailed_at timestamptz,
    was_mailed_red boolean not null default false,
    news text check (news in ('began', 'continues', 'ended')),
    problems integer not null default 1,
    mailed_problems integer not null default 0,
    primary key (title)
);
comment on table core.mailed_concerns is 'The open concerns, and what the operator was e-mailed about each. A row is deleted once its end has been mailed.';
comment on column core.mailed_concerns.title is 'The title in ops.concerns.';
comment on column core.mailed_concerns.is_red is 'Whether it is red. Otherwise it is yellow.';
comment on column core.mailed_concerns.says is 'What is wrong, and what to do.';
comment on column core.mailed_concerns.began_at is 'When it was first seen.';
comment on column core.mailed_concerns.seen_at is 'When it was last seen.';
comment on column core.mailed_concerns.cleared_at is 'Since when it has been gone; null while it lasts.';
comment on column core.mailed_concerns.mailed_at is 'When the operator was last told of it; null if they have not been.';
comment on column core.mailed_concerns.was_mailed_red is 'Whether the operator has been told that it is red.';
comment on column core.mailed_concerns.news is 'What the e-mail of the current look says about it: began, continues or ended. It is null if nothing is due.';
comment on column core.mailed_concerns.problems is 'How many problems it consists of. Their wording cannot be compared, because it has figures that change.';
comment on column core.mailed_concerns.mailed_problems is 'How many it had in the last e-mail.';
grant select, update on core.concern_looks to saferoute_tasks;
grant select, insert, update, delete on core.mailed_concerns to saferoute_tasks;
