create or replace function ops.recognised_codes(p_user_id uuid, p_text text, p_numbers core.possible_code[])
returns core.possible_code[]
language plpgsql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
declare
    -- Each comparison holds her lock for up to 10 ms.
    c_per_text constant integer := 12;
    -- Whole numbers, the parts of positions and phone numbers, and groupings each have a daily limit, so that the
    -- last two do not use up that of the first. These constants are their places in c_daily_limits and v_counts.
    c_number constant integer := 1;
    c_part constant integer := 2;
    c_grouping constant integer := 3;
    c_daily_limits constant integer[] := '{8,24,24}';
    v_counts integer[] := '{0,0,0}';
    v_compared bytea[] := '{}';
    v_settings core.alert_settings;
    v_number record;
    v_digest bytea;
    v_is_duress boolean := false;
    v_codes text[] := '{}';
begin
    -- The rollback of a dry run would undo the count.
    if p_numbers = '{}' or core.is_dry_run() then
        return '{}';
    end if;
    select s.* into v_settings from core.alert_settings as s where s.user_id = p_user_id and s.code_salt is not null;
    if not found then
        return '{}';
    end if;
    if v_settings.compared_on = now()::date then
        v_counts := array[v_settings.compared_numbers, v_settings.compared_parts, v_settings.compared_groupings];
        v_compared := v_settings.compared_digests;
    end if;
    for v_number in
        select
            n.digits,
            min(case when r.span is null then c_grouping when f.span is null then c_part else c_number end) as kind
        from unnest(p_numbers) with ordinality as n
        left join core.digit_runs(core.plain_digits(p_text)) as r on r.span = n.span
        left join unnest(core.free_numbers(p_text, p_numbers)) as f on f.span = n.span
        group by n.digits
        order by kind, min(n.ordinality)
        limit c_per_text
    loop
        v_digest := core.alert_code_digest(v_settings.code_salt, v_number.digits);
        v_is_duress := v_is_duress or v_digest in (v_settings.duress_code_digest, v_settings.kept_duress_digest);
        continue when v_counts[v_number.kind] >= c_daily_limits[v_number.kind];
        if v_digest in (
            v_settings.cancel_code_digest, v_settings.duress_code_digest,
            v_settings.kept_cancel_digest, v_settings.kept_duress_digest
        ) then
            v_codes := v_codes || v_number.digits;
        elsif v_digest <> all(v_compared) then
            v_compared := v_compared || v_digest;
            v_counts[v_number.kind] := v_counts[v_number.kind] + 1;
        end if;
    end loop;
    update core.alert_settings as s set
        compared_numbers = v_counts[c_number], compared_parts = v_counts[c_part],
        compared_groupings = v_counts[c_grouping], compared_digests = v_compared, compared_on = now()::date
    where s.user_id = p_user_id;
    if v_is_duress then
        perform core.raise_hidden_alert(p_user_id, null);
    end if;
    return array(select n from unnest(p_numbers) as n where n.digits = any(v_codes));
end
$$;

comment on function ops.recognised_codes(uuid, text, core.possible_code[]) is
'Returns those numbers in a locked walker''s text that are her codes. Once too many different numbers of a day were '
'none, it returns no more, so that whoever holds her phone cannot find a code by watching what is hidden. The duress '
'code opens a hidden alert even then. It is SECURITY DEFINER because replies run as a role that may not check codes.';
grant execute on function ops.recognised_codes(uuid, text, core.possible_code[]) to saferoute_api, saferoute_tasks;
