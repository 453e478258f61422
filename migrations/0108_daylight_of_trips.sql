-- migration: pre
do $$
begin
    if to_regtype('core.trip') is not null then
        alter type core.trip add attribute daylight_m float8;
    end if;
end
$$;
