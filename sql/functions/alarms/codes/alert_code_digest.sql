create or replace function core.alert_code_digest(p_salt bytea, p_code text) returns bytea
language plpgsql immutable parallel safe security invoker
set search_path = pg_catalog, pg_temp
as $$
declare
    v_digest bytea := sha256(p_salt || convert_to(coalesce(p_code, ''), 'UTF8'));
begin
    -- A code has only a few digits, so stretch the hash until each guess costs about 10 ms.
    for n in 1..10000 loop
        v_digest := sha256(v_digest || p_salt);
    end loop;
    return v_digest;
end
$$;

comment on function core.alert_code_digest(bytea, text) is
'Returns the digest that is stored for a cancel or duress code: salted SHA-256, iterated 10,000 times.';
grant execute on function core.alert_code_digest(bytea, text) to saferoute_api, authenticator;
