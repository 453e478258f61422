create or replace function core.tg_retentions__refuse_minutes() returns trigger
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
begin
    raise check_violation using message = format(
        'the retention %L of %s cannot be used. Write it like ''30 days'' or ''3 months''', new.kept_for, new.name
    );
end
$$;

comment on function core.tg_retentions__refuse_minutes() is
'Refuses a retention in core.retentions that was probably meant in months or days, such as 3m or 90.';
