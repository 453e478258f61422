create or replace function core.is_public_crime(p_category text, p_name text) returns boolean
language plpgsql stable strict parallel safe security invoker
set search_path = core, public, pg_temp
as $$
declare
    -- Thefts and crimes without a victim are seldom private, and publishers add countless words for what was taken.
    v_is_impersonal constant boolean := p_category in ('drugs', 'possession of weapons', 'anti-social behaviour') or (
        select k.offence_class in ('robbery', 'property', 'vehicle') and k.category not in ('arson', 'criminal damage')
        from core.crime_categories as k where k.category = p_category
    );
    -- Unknown names have the category "other" too, so there a name must say what the crime is.
    v_about_money_or_order constant text[] := '{bribery, cheating, counterfeit, counterfeiting, deceptive,
        embezzlement, forgery, fraud, gambling, liquor}';
    v_words constant text[] := core.crime_words(p_name);
begin
    -- A very long name is a narrative, which may say anything.
    if v_words = '{}' or length(p_name) > 300 or core.speaks_of_private_life(p_name) then
        return false;
    elsif v_is_impersonal then
        return true;
    elsif p_category = 'other' and not v_words && v_about_money_or_order then
        return false;
    end if;
    -- In "Assault FV" or "Battery 243(e)", the one word that we do not know says that it happened in a family.
    return v_words <@ core.public_crime_words();
end
$$;

comment on function core.is_public_crime(text, text) is
'Decides whether a publisher''s name for a crime is one whose place is no secret. Its answers are stored in '
'core.public_crime_names, so a change to it or to its words needs a migration that calls core.rejudge_crime_names.';
