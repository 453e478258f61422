create or replace function core.with_repeat_notice(p_body text, p_doubted_until timestamptz) returns text
language plpgsql stable parallel safe security invoker
set search_path = core, pg_catalog, pg_temp
as $$
declare
    v_wait_s constant integer := ceil(extract(epoch from p_doubted_until - now()));
    v_body constant text := coalesce(p_body, '{}');
begin
    if v_body not like '{%' then
        return v_body;
    end if;
    return v_body::jsonb || jsonb_build_object('repeat_notice', concat(
        'This call was not carried out, because it equals an earlier one and something newer has happened since. ',
        'To make it on purpose, send it with a new Idempotency-Key, or ',
        case when v_wait_s > 0 then format('wait %s seconds and send it twice.', v_wait_s) else 'once more.' end
    ));
end
$$;

comment on function core.with_repeat_notice(text, timestamptz) is
'Adds repeat_notice to the response to an overtaken call, if that is an object or empty. p_doubted_until is from '
'core.judge_repeat.';
grant execute on function core.with_repeat_notice(text, timestamptz) to authenticator;
