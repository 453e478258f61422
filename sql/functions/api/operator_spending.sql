create or replace function api.operator_spending() returns json
language sql stable parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
select ops.spending()
$$;

comment on function api.operator_spending() is
'Show the cost of AI models and text messages in the last 30 days, and how much of each budget is left.';
alter function api.operator_spending() owner to saferoute_api;
grant execute on function api.operator_spending() to web_operator;
