create or replace function core.present_state_query(p_rule core.repeat_rules) returns text
language sql immutable parallel safe security invoker
set search_path = core, pg_catalog, pg_temp
as $$
select format('select (%s)::text, null::bigint, null::bigint', case
    when p_rule.item_key is null then p_rule.present_state
    else format(
        'select i from json_array_elements(%1$s) as i where (i ->> %2$L)::uuid = ($1 ->> %2$L)::uuid',
        p_rule.present_state, p_rule.item_key
    )
end)
$$;

comment on function core.present_state_query(core.repeat_rules) is
'Returns the statement that core.call runs instead of an overtaken call.';
grant execute on function core.present_state_query(core.repeat_rules) to authenticator;
