create or replace function core.zoned_arguments(p_arguments json, p_times text[]) returns json
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_name text;
    v_time text;
begin
    foreach v_name in array p_times loop
        v_time := p_arguments ->> v_name;
        if not core.has_zone(v_time) then
            -- If the text is not a time at all, this cast raises PostgreSQL's own error. Skip the cast for Unix
            -- timestamps, for which that error would be a misleading "out of range".
            if v_time ~ '[^0-9.]' then
                perform v_time::timestamptz;
            end if;
            perform core.fail('SR101', v_name);
        end if;
    end loop;
    return p_arguments;
end
$$;

comment on function core.zoned_arguments(json, text[]) is
'Checks that each argument named in p_times has a time zone, and returns the arguments unchanged. Raises SR101 with the argument''s name otherwise, because the time would be ambiguous.';
grant execute on function core.zoned_arguments(json, text[]) to saferoute_tasks, authenticator;
