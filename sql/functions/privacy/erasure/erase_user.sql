create or replace function core.erase_user(p_user_id uuid, p_limit bigint default 5000, p_turn interval default null)
returns table (relation regclass, leaf regclass, removed bigint)
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_erasure_id uuid;
begin
    if p_limit < 1 then
        raise exception using errcode = 'invalid_parameter_value', message = format('p_limit, the number of rows to erase in one step, must be at least 1, not %s', p_limit);
    end if;
    v_erasure_id := core.begin_erasure(p_user_id);
    if exists (
        select from core.erasures as e, jsonb_each(e.archives) as a (file_name, entry)
        where e.erasure_id = v_erasure_id and a.entry ->> 'result' in ('pending', 'rewriting')
    ) then
        -- Refuse until the archives have been processed. This function deletes the user's journeys, which are needed to
        -- find the archives that may contain the user's data.
        raise exception using
            errcode = 'object_not_in_prerequisite_state',
            message = 'Cannot finish the erasure, because archive files may still hold positions of this person',
            hint = 'Run `saferoute users erase`, which can also change the archive files.';
    end if;

    return query
    select s.relation, s.leaf, s.removed from core.erase_step(v_erasure_id, p_user_id, p_limit, p_turn) as s;
end
$$;

comment on function core.erase_user(uuid, bigint, interval) is
'Runs one step of an erasure. It deletes up to p_limit of a user''s rows, table by table in the order of core.user_data, and counts them in the open receipt. It stops early once it has held the walker''s lock for p_turn. Returns the number deleted from each table, and no rows once nothing is left. An interrupted step is rolled back.';
