create or replace function core.reading_of(p_reply core.reply, p_sender text, p_name text, p_is_masked boolean)
returns core.reading
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_reading core.reading;
begin
    foreach v_reading in array p_reply.readings loop
        if (v_reading.sender, v_reading.is_masked) = (p_sender, p_is_masked)
            and v_reading.from_name is not distinct from p_name
        then
            return v_reading;
        end if;
    end loop;
    return (p_sender, p_name, p_is_masked, 'unclear', null, false, false, false)::core.reading;
end
$$;

comment on function core.reading_of(core.reply, text, text, boolean) is
'Returns the reading of a reply for one role of its sender. A question that was asked only after the text had been '
'read has none. The text cannot answer it, and is unclear.';
grant execute on function core.reading_of(core.reply, text, text, boolean) to saferoute_tasks;
