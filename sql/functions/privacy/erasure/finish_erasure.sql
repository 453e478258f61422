create or replace function core.finish_erasure(p_erasure_id uuid, p_lsn pg_lsn, p_proof jsonb) returns jsonb
language plpgsql volatile strict parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
begin
    update core.erasures set
        lsn = p_lsn,
        proof = p_proof,
        finished_at = clock_timestamp(),
        digest = ''
    where erasure_id = p_erasure_id and finished_at is null;
    update core.deleted_accounts as a set
        person_id = null, addresses = '{}', walked = '{}', erased_at = clock_timestamp()
    from core.erasures as e
    where e.erasure_id = p_erasure_id and e.digest = '' and core.user_digest(a.person_id) = e.user_digest;
    update core.erasures set digest = core.receipt_digest(core.erasure_receipt(p_erasure_id))
    where erasure_id = p_erasure_id and digest = '';
    return core.erasure_receipt(p_erasure_id);
end
$$;

comment on function core.finish_erasure(uuid, pg_lsn, jsonb) is
'Closes an erasure receipt and returns it. It stores p_proof, the result of checking that none of the user''s rows are left, and computes the receipt''s digest. A receipt that is already closed is not changed.';
