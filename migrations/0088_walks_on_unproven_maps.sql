-- migration: pre
do $$
begin
    if to_regtype('core.offered_walk') is not null then
        alter type core.offered_walk add attribute risk_verdict text, add attribute off_street_m float8;
    end if;
end
$$;
