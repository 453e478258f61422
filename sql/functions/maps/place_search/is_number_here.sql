create or replace function core.is_number_here(p_before text, p_word text, p_after text[]) returns boolean
language plpgsql immutable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_streets constant text[] := '{avenida,av,avenue,calle,carrera,pasaje,rua,travessa,rue,via}';
    v_months constant text[] := '{janeiro,enero,janvier,gennaio,fevereiro,febrero,fevrier,febbraio,marco,marzo,mars,
        abril,avril,aprile,maio,mayo,mai,maggio,junho,junio,juin,giugno,julho,julio,juillet,luglio,agosto,aout,
        setembro,setiembre,septiembre,septembre,settembre,outubro,octubre,octobre,ottobre,novembro,noviembre,novembre,
        dezembro,diciembre,decembre,dicembre}';
    v_directions constant text[] := '{norte,sur,sul,este,leste,oeste,oriente,poniente}';
    v_next constant text := p_after[1];
    v_ends_name constant boolean := v_next is null or cardinality(p_after) = 1 and ascii(v_next) <= ascii('9');
begin
    -- These are 2, 10 and 20 in Hindi, but common words in Portuguese and French addresses.
    if p_word in ('do', 'das', 'bis') then
        return (p_before = any('{sektar,sector,gali,nanbar,phej,blok,vard}')) is true;
    end if;
    return (
        v_next = any(v_streets || v_months || v_directions)
        or v_next = 'de' and p_after[2] = any(v_months)
        or p_before = any(v_streets) and v_ends_name
    ) is true;
end
$$;

comment on function core.is_number_here(text, text, text[]) is
'Returns whether an ambiguous word between these plain words is a number. It is in "Calle Dos", "Quinta Avenida" and '
'"Dos de Mayo", but not in "Rua dos Clérigos" or "Rua da Quinta".';
grant execute on function core.is_number_here(text, text, text[]) to saferoute_api;
