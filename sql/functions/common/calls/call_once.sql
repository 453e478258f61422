create or replace function core.call_once(
    p_key text,
    p_endpoint text,
    p_role text,
    p_read_only boolean,
    p_claims text,
    p_method text,
    p_path text,
    p_headers text,
    p_application text,
    p_statement text,
    p_arguments json,
    out body text,
    out status text,
    out headers text,
    out publications text,
    out row_count bigint,
    out total_count bigint
) returns record
language plpgsql volatile parallel unsafe security invoker
set search_path = core, pg_catalog, pg_temp
as $$
declare
    v_caller_id uuid;
    v_owner constant text := core.key_owner_claims(p_claims, p_arguments);
    v_key constant text := core.lower_uuids(p_key);
    v_compared text := p_arguments;
    v_whole_digest bytea := sha256(convert_to(core.lower_uuids(v_compared), 'UTF8'));
    v_digest bytea := v_whole_digest;
    v_known core.idempotency_keys;
    v_endpoint constant core.endpoints := (select e from core.endpoints as e where e.endpoint = p_endpoint);
    v_codes constant text [] := nullif(v_endpoint.code_arguments, '{}');
    v_is_kept boolean;
    v_rule core.repeat_rules;
    v_first_sent_at timestamptz;
    v_doubted_until timestamptz;
    v_is_overtaken boolean;
    -- A pattern is used, because parsing a large upload again is slow, and fails on some valid JSON.
    v_subject_id constant uuid :=
        substring(p_arguments::text from '"(?:journey|place)_id"\s*:\s*"((?:[0-9a-fA-F]{4}-?){7}[0-9a-fA-F]{4})"');
begin
    -- Leave codes out of the digest. Otherwise a replay of the key, or the digest in an export, would confirm a guess.
    if v_codes is not null then
        if p_arguments::jsonb ?| v_codes then
            v_compared := p_arguments::jsonb - v_codes;
            v_digest := sha256(convert_to(core.lower_uuids(v_compared), 'UTF8'));
        end if;
    end if;
    perform set_config('request.jwt.claims', v_owner, true);
    v_caller_id := core.current_caller_id();
    if v_caller_id is null or p_key !~ '^[ -~]{1,200}$' then
        perform core.fail('SR081');
    end if;
    if p_key like 'supplied %' then
        select r.* into v_rule from core.repeat_rules as r where r.endpoint = p_endpoint;
        if found then
            v_digest := core.request_digest(v_endpoint, p_arguments);
            v_whole_digest := v_digest;
        end if;
    end if;
    -- A concurrent retry waits here for the first request, and gets the same response if that one succeeded.
    perform pg_advisory_xact_lock(hashtextextended(v_caller_id || v_key, 174));
    -- Release 1.3 stored keys and digests with the UUIDs as they were sent, so that form matches too.
    select k.* into v_known
    from core.idempotency_keys as k
    where k.caller_id = v_caller_id and k.idempotency_key in (v_key, p_key) and k.created_at > now() - interval '24 hours';
    if v_known.status >= '400' and (v_known.endpoint <> p_endpoint or v_known.digest <> v_whole_digest) then
        -- A corrected code is a new attempt. The refusal expires, or its key could be used to search for her typo.
        update core.idempotency_keys as k set created_at = now() - interval '24 hours'
        where k.caller_id = v_caller_id and k.idempotency_key = v_known.idempotency_key;
    elsif found then
        if v_known.endpoint = p_endpoint and v_known.digest = '' then
            perform core.fail('SR083');
        elsif v_known.endpoint <> p_endpoint or v_known.digest not in (v_digest, v_whole_digest, sha256(convert_to(v_compared, 'UTF8'))) then
            perform core.fail('SR080');
        end if;
        body := v_known.body;
        if v_endpoint.replayed_by is not null then
            select c.body into body
            from core.call(
                p_role, p_read_only, p_claims, p_method, p_path, p_headers, p_application,
                format('select api.%I($1 ->> ''token'')::text, null::bigint, null::bigint', v_endpoint.replayed_by),
                p_arguments
            ) as c;
        end if;
        status := v_known.status;
        headers := coalesce(v_known.headers, '[]')::jsonb || '{"Idempotency-Replayed": "true"}'::jsonb;
        -- Write a WAL record, so that this commit waits for the standbys before the stored response is returned. The
        -- first request may have been interrupted before its writes reached them.
        perform pg_logical_emit_message(true, 'saferoute', '');
        return;
    end if;

    if v_rule.endpoint is not null then
        select j.* into v_first_sent_at, v_doubted_until, v_is_overtaken
        from core.judge_repeat(v_rule, v_digest, v_subject_id) as j;
        perform set_config('request.first_sent_at', coalesce(to_json(v_first_sent_at) #>> '{}', ''), true);
        if v_is_overtaken then
            p_statement := core.present_state_query(v_rule);
        end if;
    end if;
    select c.* into body, status, headers, publications, row_count, total_count
    from core.call(
        p_role, p_read_only, p_claims, p_method, p_path, p_headers, p_application, p_statement, p_arguments
    ) as c;
    perform set_config('role', 'none', true), set_config('request.jwt.claims', v_owner, true);
    if v_is_overtaken or current_setting('response.is_overtaken', true) = 'true' then
        body := core.with_repeat_notice(body, v_doubted_until);
        headers := coalesce(headers, '[]')::jsonb || '{"Repeat-Ignored": "true"}'::jsonb;
    elsif v_rule.topic <> 'alert' then
        -- The change has been made again, so it is newer than all before it.
        v_doubted_until := null;
    end if;
    -- Store the response unless it is an error, which the client may retry, or contains a secret. Functions that return
    -- a secret detect repeated requests themselves.
    v_is_kept := current_setting('response.is_secret', true) is distinct from 'on';
    if status >= '400' then
        -- The refusal of a wrong code is stored with that code, so that its duplicate is not counted again.
        v_is_kept := current_setting('response.is_counted', true) = 'on';
        v_digest := v_whole_digest;
    end if;
    if v_is_kept then
        insert into core.idempotency_keys as k (
            caller_id, idempotency_key, endpoint, digest, body, status, headers, subject_id, created_at
        )
        values (
            v_caller_id, v_key, p_endpoint, v_digest,
            case when v_endpoint.replayed_by is null then body end, status, headers, v_subject_id,
            case when now() < v_doubted_until then v_first_sent_at else clock_timestamp() end
        )
        on conflict (caller_id, idempotency_key) do update set -- Overwrite an expired row with this key.
            endpoint = excluded.endpoint,
            digest = excluded.digest,
            body = excluded.body,
            status = excluded.status,
            headers = excluded.headers,
            created_at = excluded.created_at,
            subject_id = excluded.subject_id;
    end if;
end
$$;

comment on function core.call_once(text, text, text, boolean, text, text, text, text, text, text, json) is
'Runs core.call for a request with an Idempotency-Key. The first successful request is stored with its response in the same transaction. A repeat gets the stored response, with the header Idempotency-Replayed. A key that begins with "supplied " is the API''s own, so the call may still repeat an earlier one (core.judge_repeat). Raises SR080 if the key was used for another request, SR083 if its walk or place has been deleted, and SR081 if the key is malformed or the caller has neither a token nor a link. Nothing is stored if the call fails or is refused, unless the function sets response.is_counted, nor if the function sets response.is_secret.';
grant execute on function core.call_once(text, text, text, boolean, text, text, text, text, text, text, json) to authenticator;
