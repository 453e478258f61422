-- migration: pre
do $$
begin
    if to_regtype('core.trip') is not null then
        alter type core.trip add attribute from_obstacle text, add attribute to_obstacle text;
    end if;
end
$$;
