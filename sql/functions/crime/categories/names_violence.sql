create or replace function core.names_violence(p_name text) returns boolean
language plpgsql immutable strict parallel safe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_attacks constant text[] := '{assault, battery, carjacking, homicide, kidnapping, manslaughter, molestation,
        mugging, murder, rape, robbery}';
    v_wounds constant text[] := '{gunshot, shooting, shot, stabbing, strangulation}';
    v_without_attacker constant text[] := '{accident, inflicted, suicide}';
    v_denials constant text[] := '{alarm, false, hoax, nocrime, nooffence, nooffense, unfounded}';
    -- core.crime_words translates these words as "assault", but the injuries of an accident have them too.
    v_injuries constant text := '\m(blessure|lesion|lesao|lesoes)\w*|चोट';
    v_words constant text[] := core.crime_words(regexp_replace(core.plain_crime_name(p_name), v_injuries, '', 'g'));
begin
    if v_words && v_denials then
        return false;
    end if;
    return v_words && v_attacks or (v_words && v_wounds and not v_words && v_without_attacker);
end
$$;

comment on function core.names_violence(text) is
'Returns whether a name says that somebody was attacked, whatever else it mentions, as "Robbery after traffic '
'accident" does.';
