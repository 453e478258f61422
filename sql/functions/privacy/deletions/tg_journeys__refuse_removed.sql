create or replace function core.tg_journeys__refuse_removed() returns trigger
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
begin
    if exists (select from core.removed_journeys as r where r.journey_id = new.journey_id and r.user_id = new.user_id) then
        perform core.fail('SR003', format('journey %s', new.journey_id));
    end if;
    return new;
end
$$;

comment on function core.tg_journeys__refuse_removed() is
'Rejects starting a walk with the id of a removed one. The error is the same whether the old row is gone or is kept for an alert that was cancelled under duress, so that it does not reveal the alert.';
