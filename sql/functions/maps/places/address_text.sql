create or replace function core.address_text(p_street text, p_house_number text, p_country text) returns text
language sql immutable parallel safe security invoker
as $$
select case
    when p_house_number is null then p_street
    when p_country = any('{US,CA,GB,IE,AU,NZ,FR,MC,LU,IN,PK,LK,ZA,SG,MY,PH,HK,TH,VN,NG,KE,GH,MA,DZ,TN}')
        then p_house_number || ' ' || p_street
    else p_street || ' ' || p_house_number
end
$$;

comment on function core.address_text(text, text, text) is
'Returns a street with its house number, in the order that is usual in the country. The function sets no search_path, so that PostgreSQL can inline it.';
grant execute on function core.address_text(text, text, text) to saferoute_api;
