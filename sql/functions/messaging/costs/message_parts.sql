create or replace function core.message_parts(
    p_channel text, p_template text, p_language text, p_parameters jsonb
) returns integer
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_text text;
    v_parameter record;
begin
    if p_channel <> 'sms' then
        return 1;
    end if;
    v_text := core.message_template(p_template, p_channel, p_language) ->> 'body';
    v_text := coalesce(p_parameters ->> 'body', core.with_service_name(v_text, core.service_name()), '');
    for v_parameter in select p.key, p.value from jsonb_each_text(p_parameters) as p where p.value is not null loop
        v_text := replace(v_text, '{' || v_parameter.key || '}', v_parameter.value);
    end loop;
    -- The worker formats times and positions later, so assume 15 characters for each remaining placeholder.
    return core.sms_parts(regexp_replace(v_text, '\{[a-z_]+\}', repeat('x', 15), 'g'));
end
$$;
comment on function core.message_parts(text, text, text, jsonb) is
'Returns how many parts (billed segments) an SMS will have once the template''s parameters are filled in. Returns 1 for other channels.';
grant execute on function core.message_parts(text, text, text, jsonb) to saferoute_api, saferoute_auth, saferoute_tasks;
