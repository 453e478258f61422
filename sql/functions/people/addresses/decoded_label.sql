create or replace function core.decoded_label(p_label text) returns text
language plpgsql immutable strict parallel safe security invoker
set search_path = pg_catalog, pg_temp
as $$
declare
    c_digits constant text := 'abcdefghijklmnopqrstuvwxyz0123456789';
    v_text text := coalesce(substring(p_label from '^xn--(.*)-[^-]*$'), '');
    v_code text := substring(p_label from '^xn--(?:.*-)?([^-]*)$');
    v_letter bigint := 128;
    v_bias bigint := 72;
    v_place bigint := 0;
    v_before bigint;
    v_weight bigint;
    v_threshold bigint;
    v_digit bigint;
    v_delta bigint;
    v_length bigint;
    v_at integer := 1;
begin
    if length(p_label) > 63 or v_code = '' then
        return null;
    end if;
    -- The decoding procedure of RFC 3492, 6.2.
    while v_at <= length(v_code) loop
        v_before := v_place;
        v_weight := 1;
        for v_step in 1 .. 64 loop
            v_digit := position(substr(v_code, v_at, 1) in c_digits) - 1;
            if v_at > length(v_code) or v_digit < 0 then
                return null;
            end if;
            v_at := v_at + 1;
            v_place := v_place + v_digit * v_weight;
            if v_place > 100000000 then
                return null;
            end if;
            v_threshold := greatest(1, least(26, v_step * 36 - v_bias));
            exit when v_digit < v_threshold;
            v_weight := v_weight * (36 - v_threshold);
        end loop;
        v_length := length(v_text) + 1;
        v_delta := (v_place - v_before) / case v_before when 0 then 700 else 2 end;
        v_delta := v_delta + v_delta / v_length;
        v_bias := 0;
        while v_delta > 455 loop
            v_delta := v_delta / 35;
            v_bias := v_bias + 36;
        end loop;
        v_bias := v_bias + 36 * v_delta / (v_delta + 38);
        v_letter := v_letter + v_place / v_length;
        v_place := v_place % v_length;
        if v_letter between 55296 and 57343 or v_letter > 1114111 then
            return null;
        end if;
        v_text := overlay(v_text placing chr(v_letter::integer) from v_place::integer + 1 for 0);
        v_place := v_place + 1;
    end loop;
    return v_text;
end
$$;

comment on function core.decoded_label(text) is
'Decodes a Punycode label of a domain name, such as xn--mnchen-3ya to münchen. Returns null if the label is not valid Punycode.';
grant execute on function core.decoded_label(text) to saferoute_api;
