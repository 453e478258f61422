create or replace function core.says_unfounded(p_status text) returns boolean
language plpgsql immutable strict parallel safe security invoker
set search_path = core, public, pg_temp
as $$
declare
    -- core.plain_crime_name joins a negation to the next word, so "not unfounded" does not match.
    v_unfounded constant text := '(?x) \m(
        unfounded | unf | unfnd | baseless | nocrimed? | nooffen[cs]e | nota\ crime | false\ (report|complaint)
        | infundad[oa]s? | sinfundamento | denuncia\ falsa | falsa\ denuncia | nodelito | nodelictivo | sindelito
        | no(es|hubo|constituye)\ delito | inexistencia\ (de|del|do)\ (delito|hecho|crime|fato)
        | semfundamento | improcedente | fato\ (atipico|inexistente) | nao\ (houve\ crime|criminal)
        | (non|in)fondee?s? | sansfondement | absence\ d\ infraction | fausse\ (plainte|declaration)
        | unbegrue?ndet | haltlos | keine\ straftat | vorgetae?uscht
        )\M
        | निराधार | बेबुनियाद | आधारहीन | झूठ[ाी] | अपराध\ नहीं';
    v_in_doubt constant text := '(?x) \m(
        pending | possibl[ey] | probabl[ey] | suspected | posible(mente)? | pendiente | possivel(mente)? | pendente
        | peut\ etre | vermutlich | moe?glicherweise | nicht | pas | nao\ (infundad[oa]|improcedente)
        )\M
        | संभवत | (निराधार|बेबुनियाद|आधारहीन|झूठ[ाी])\ नहीं';
    v_status constant text := regexp_replace(core.plain_crime_name(p_status), '[[:space:][:punct:]’]+', ' ', 'g');
begin
    return v_status ~ v_unfounded and v_status !~ v_in_doubt;
end
$$;

comment on function core.says_unfounded(text) is
'Returns whether the status of a case says that no crime happened. A case that is closed, cleared, dropped or unsolved '
'is still a crime. The words are model-labelled.';
