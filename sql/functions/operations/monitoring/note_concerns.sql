create or replace function core.note_concerns(p_host text, p_findings jsonb, p_now timestamptz) returns json
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
begin
    with concerns as (
        select c.* from ops.concerns() as c where c.state in ('red', 'yellow')
    ),

    seen (title, is_from_check, is_red, says, problems) as (
        -- One user's dead webhook turns "services" red. `saferoute check` tries our own providers.
        select c.title, false, c.state = 'red' and c.concern <> 'services', format('%s (docs/%s.md)', array_to_string(c.says, ' '), c.manual),
            cardinality(c.says)
        from concerns as c
        union all
        select f.subject, true, true, string_agg(f.text, E'\n'), count(*)
        from jsonb_to_recordset(p_findings) as f (subject text, level text, text text)
        -- `saferoute check` repeats the concerns, and ends each with its page of the manual.
        where f.level = 'problem' and not exists (select from concerns as c where f.text like format('%%(docs/%s.md)', c.manual))
        group by f.subject
    )

    insert into core.mailed_concerns (title, is_from_check, host, is_red, says, problems, began_at, seen_at)
    select s.title, s.is_from_check, p_host, s.is_red, s.says, s.problems, p_now, p_now from seen as s
    on conflict (title, is_from_check) do update set
        host = excluded.host, is_red = excluded.is_red, says = excluded.says, problems = excluded.problems,
        seen_at = excluded.seen_at, cleared_at = null;
    update core.concern_looks set checked_at = p_now where p_findings is not null;

    -- Only a machine itself can see that its disk has room again. If it stays silent, it has probably been removed.
    update core.mailed_concerns as c set cleared_at = p_now
    where c.cleared_at is null and c.seen_at <> p_now
        and (not c.is_from_check or p_findings is not null and (c.host = p_host or c.seen_at < p_now - interval '6 hours'));
    delete from core.mailed_concerns as c where c.cleared_at is not null and c.mailed_at is null;

    update core.mailed_concerns as c set news = case
        -- The delay keeps a concern that comes and goes from filling the mailbox.
        when c.cleared_at is not null then case when c.cleared_at < p_now - interval '270 s' then 'ended' end
        -- What only one look has seen may be a restart.
        when c.seen_at = c.began_at then null
        when c.mailed_at is null or c.is_red and (not c.was_mailed_red or c.problems > c.mailed_problems) then 'began'
        -- A yellow concern may be a choice, such as having no standby. A daily e-mail about it would soon go unread.
        when c.is_red and c.mailed_at <= p_now - interval '1 day' then 'continues'
    end;
    return (
        select coalesce(json_agg(json_build_object(
            'news', c.news, 'title', c.title, 'is_red', c.is_red, 'says', c.says, 'began_at', c.began_at,
            'host', case when c.is_from_check then c.host end
        ) order by c.news, c.is_red desc, c.title), '[]')
        from core.mailed_concerns as c
        where c.news is not null
    );
end
$$;

comment on function core.note_concerns(text, jsonb, timestamptz) is
'Compares ops.concerns and p_findings with what the operator has been told, and returns the news to e-mail. p_findings is the output of `saferoute check --json` on the machine p_host, or null if it was not run. The news stay due until core.finish_concern_look is called.';
grant execute on function core.note_concerns(text, jsonb, timestamptz) to saferoute_tasks;
