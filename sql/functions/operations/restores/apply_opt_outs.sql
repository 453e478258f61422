create or replace function core.apply_opt_outs() returns void
language sql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
update core.contacts as c set
    state = case c.state when 'invited' then 'declined' else 'withdrawn' end, answered_at = d.decided_at, code_digest = null, code_expires_at = null
from core.decisions as d
where d.table_name = 'opt_outs' and d.row_key = to_jsonb(md5(c.address)) and c.state in ('invited', 'accepted')
    and coalesce(case when c.state = 'accepted' then c.answered_at end, c.invited_at, c.added_at) <= d.decided_at;
$$;

comment on function core.apply_opt_outs() is
'Withdraws the contacts whose number has replied STOP since they were invited or agreed.';
