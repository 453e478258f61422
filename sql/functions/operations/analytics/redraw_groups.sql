create or replace function core.redraw_groups(p_since date) returns void
language sql volatile security invoker
set search_path = core, public, pg_temp
set timezone = 'UTC'
as $$
update core.group_draws set draw = gen_random_uuid() where period >= p_since;
update core.alert_groups set draw = gen_random_uuid() where month >= p_since;
$$;

comment on function core.redraw_groups(date) is
'Draws new random seeds for rounding the published figures about people (see core.at_least), for all periods from p_since on. Pass -infinity for every period. Any transaction that changes those figures must call it. Unchanged figures get new seeds too, because analysts could otherwise see which figures changed, and so on which days somebody walked.';
