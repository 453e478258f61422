create or replace function core.describe_refusal(p_table regclass, p_change jsonb) returns text
language plpgsql stable strict parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_row constant jsonb := p_change -> 'row';
    v_person text := coalesce(v_row ->> 'user_id', v_row ->> 'person_id', p_change ->> 'user_id');
    v_reason text;
begin
    if v_person is null and v_row ? 'alert_id' then
        select a.user_id into v_person from core.alerts as a where a.alert_id = (v_row ->> 'alert_id')::uuid;
    elsif p_table = to_regclass('core.users') then
        select
            'the account ' || string_agg(u.user_id::text, ' and ') || ' has the same address. Reach this person now, '
            'because an SOS from the newer account does not go to the contacts of the older one'
        into v_reason from core.users as u
        where (u.phone = v_row ->> 'phone' or u.email = v_row ->> 'email') and u.user_id::text <> v_person;
    elsif p_table = to_regclass('core.contacts') then
        select format('the walker has added this contact again, who is now %s', c.state) into v_reason
        from core.contacts as c
        where (c.user_id, c.channel, c.address) = (v_person::uuid, v_row ->> 'channel', v_row ->> 'address')
            and c.contact_id::text <> v_row ->> 'contact_id';
    elsif p_change ->> 'problem' like '%violates foreign key%' then
        v_reason := 'the row to which it belongs is missing, so settle that one first';
    end if;
    return concat(
        core.qualified_name(p_table), ' for the alert ' || (v_row ->> 'alert_id'), ', person ' || v_person, ': ',
        coalesce(v_reason, p_change ->> 'problem')
    );
end
$$;

comment on function core.describe_refusal(regclass, jsonb) is
'Says whose row a repair or restore could not write, and why. It names people only by their ids.';
