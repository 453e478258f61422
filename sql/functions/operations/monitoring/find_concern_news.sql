create or replace function core.find_concern_news(p_now timestamptz) returns json
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
begin
    with verdict as (select v.* from ops.verdict() as v),

    noted as (
        insert into core.mailed_concerns (title, is_red, says, problems, began_at, seen_at)
        select
            v.title, bool_or(v.state = 'red'),
            format('%s (docs/%s.md)', string_agg(concat_ws(' ', v.says, v.remedy), E'\n'), v.manual),
            count(*), p_now as began_at, p_now as seen_at
        from verdict as v
        where v.state in ('red', 'yellow')
        group by v.title, v.manual
        on conflict on constraint mailed_concerns_pkey do update set
            is_red = excluded.is_red, says = excluded.says, problems = excluded.problems,
            seen_at = excluded.seen_at, cleared_at = null
    )

    -- A concern whose state is unknown has not ended.
    update core.mailed_concerns as c set cleared_at = p_now
    where c.cleared_at is null and c.title not in (select v.title from verdict as v where v.state <> 'green');
    delete from core.mailed_concerns as c where c.cleared_at is not null and c.mailed_at is null;

    update core.mailed_concerns as c set news = case
        -- The delay keeps a concern that comes and goes from filling the mailbox.
        when c.cleared_at is not null then case when c.cleared_at < p_now - interval '270 s' then 'ended' end
        -- What only one look has seen may be a restart.
        when c.seen_at = c.began_at then null
        when c.mailed_at is null or c.is_red and (not c.was_mailed_red or c.problems > c.mailed_problems)
            then 'began'
        -- A yellow concern may be a choice, such as having no standby. A daily e-mail about it would soon go unread.
        when c.is_red and c.mailed_at <= p_now - interval '1 day' then 'continues'
    end;
    return (
        select coalesce(json_agg(json_build_object(
            'news', c.news, 'title', c.title, 'is_red', c.is_red, 'says', c.says, 'began_at', c.began_at
        ) order by c.news asc, c.is_red desc, c.title asc), '[]')
        from core.mailed_concerns as c
        where c.news is not null
    );
end
$$;

comment on function core.find_concern_news(timestamptz) is
'Compares ops.verdict with what the operator has been told, and returns the news to e-mail. '
'The news stay due until core.finish_concern_look is called.';
grant execute on function core.find_concern_news(timestamptz) to saferoute_tasks;
