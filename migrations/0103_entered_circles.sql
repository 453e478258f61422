-- migration: pre
do $$
begin
    if to_regtype('core.trip') is not null then
        alter type core.trip add attribute entered_circles circle[];
    end if;
end
$$;
