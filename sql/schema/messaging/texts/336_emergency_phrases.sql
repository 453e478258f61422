create table if not exists core.emergency_phrases (
    phrase text primary key check (phrase <> '')
);
comment on table core.emergency_phrases is 'The phrases of core.message_templates after which the local emergency number is inserted. If you reword one there, add the new wording here.';
comment on column core.emergency_phrases.phrase is 'The phrase, exactly as the templates have it.';
grant select on core.emergency_phrases to saferoute_tasks;
