create or replace function core.tg_alerts__publish() returns trigger
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
begin
    if (new.state, new.cause) is distinct from (old.state, old.cause) then
        perform core.publish('journey:' || new.journey_id, json_build_object(
            'type', 'alert_due',
            'in_s', case when new.state = 'countdown' then round(date_part('epoch', new.due_at - now())) else 0 end
        ));
    end if;
    return null;
end
$$;

comment on function core.tg_alerts__publish() is
'Tells the live gateways when a walk''s alert will be shown, so that they read it then and not at their next poll. The '
'worker that ends a countdown publishes nothing. Watchers never get this message.';
