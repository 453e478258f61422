create or replace function core.leave_out_erased(p_table regclass, p_copy regclass, p_erased text[]) returns void
language plpgsql volatile strict parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_name constant text := (select c.relname from pg_catalog.pg_class as c where c.oid = p_table);
    v_is_erased constant text := '%2$I = any(array(
        select id from (select distinct %2$I from %1$s offset 0) as u (id) where core.user_digest(id) = any($1)
    ))';
    v_column text;
begin
    for v_column in
        select a.attname from pg_catalog.pg_attribute as a
        where a.attrelid = p_table and a.attname ~ '(user|caller|walker|recipient|journey)_id$'
            and v_name not in ('deleted_accounts', 'removed_journeys')
            and case a.attname when 'journey_id' then v_name <> 'alerts' else p_erased <> '{}' end
    loop
        execute format(case v_column
            -- A hidden alert keeps the positions of a walk that was deleted under duress.
            when 'journey_id' then 'delete from %s as t using core.removed_journeys as r
                where r.journey_id = t.journey_id and not ($2 and core.alerts_need_journey(r.journey_id))'
            when 'contact_user_id' then 'update %s set %I = null where ' || v_is_erased
            else 'delete from %s where ' || v_is_erased
        end, p_copy, v_column) using p_erased, v_name in ('journeys', 'journey_points', 'live_positions');
    end loop;
end
$$;

comment on function core.leave_out_erased(regclass, regclass, text[]) is
'Removes deleted walks, and the people whose digests are in p_erased, from p_copy, which holds rows of p_table.';
