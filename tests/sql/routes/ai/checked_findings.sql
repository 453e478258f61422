-- The language model only chooses which findings to show. Every word and number that users read comes from our own
-- phrases and figures.
select plan(26);

-- Returns the text that users would read for these findings. Each finding is given as '<kind> <about>', such as 'count
-- robbery'.
create function pg_temp.said(p_findings text[], p_language text default 'en', p_figures jsonb default null) returns text
language sql stable
as $$
select string_agg(c.c ->> 'text', ' ' order by c.i)
from jsonb_array_elements(core.checked_findings(
    (
        select jsonb_agg(jsonb_build_object(
            'kind', split_part(f, ' ', 1), 'about', split_part(f, ' ', 2), 'text', '3 robberies were reported.'))
        from unnest(p_findings) as f
    ),
    coalesce(p_figures, '{"robbery": {"crimes": 12, "timed": 10, "then": 4}, "property": {"crimes": 3, "timed": 3, "then": 0},
        "vehicle": {"crimes": 7, "timed": 7, "then": 5}}'),
    core.analysis_words(p_language))) with ordinality as c (c, i)
$$;

select is(
    pg_temp.said('{count property,pocket_phone robbery,count robbery}'),
    'Reports of theft and damage on this stretch: 3, none at these hours. '
    'Reports of robbery and pickpocketing on this stretch: 12, with at least 4 at these hours. Keep your phone and valuables out of sight.',
    'each count is shown with its crime class, in the model''s order, and any text that the model wrote is ignored'
);
select matches(pg_temp.said('{count robbery,count vehicle}'), 'vehicles on this stretch: 7, with 5 at these hours\.$', 'the count is exact if every crime has a known hour');
select is(
    pg_temp.said('{count other}', p_figures => '{"other": {"crimes": 9, "timed": 2, "then": 0}}'),
    'Reports of other crimes on this stretch: 9.', 'crimes without a known hour are not said to be at other hours'
);
select is(pg_temp.said(array['count robbery', f.f]), pg_temp.said('{count robbery}'), 'dropped: ' || f.why)
from (
    values
    ('count violence', 'a class that was not reported'), ('count robbery', 'a repetition'), ('crimes robbery', 'an unknown kind'),
    ('keep_distance robbery', 'advice that does not fit its class'), ('pocket_phone property', 'advice about a class without a count')
) as f (f, why);
select is(pg_temp.said('{count vehicle,count property}'), null, 'a text is not shown if it counts lesser crimes but omits the robberies');
select is(pg_temp.said('{pocket_phone robbery}'), null, 'advice is not shown unless the text also has a crime count');
select is(
    pg_temp.said('{count robbery,count vehicle,count property,stay_alert robbery,find_company robbery}'),
    pg_temp.said('{count robbery,count vehicle,stay_alert robbery}'), 'a text has at most two counts and one piece of advice'
);
select is(core.checked_findings(f.f::jsonb, '{"other": {"crimes": 1, "timed": 1, "then": 1}}', core.analysis_words('en')), '[]', 'malformed findings are dropped: ' || f.f)
from unnest(array[
    '"text"', '[1, null, "x", {"kind": 5, "about": ["other"]}]', '[{"text": "1 robbery was reported.", "rests_on": ["other"]}]'
]) as f (f);

select
    matches(
        pg_temp.said('{count robbery}', l.l), format('^[^0-9{]*%s[^0-9{]*12[^0-9{]*4[^0-9{]*$', core.analysis_words(l.l) ->> 'robbery'), 'the count sentence has its class and numbers in ' || l.l
    )
from unnest('{en,es,fr,de,pt,hi}'::text[]) as l (l);
select is_empty(
    $$select phrase from core.analysis_phrases
      group by phrase
      having count(*) <> (select count(distinct language) from core.consent_wordings)
        or count(distinct array(select m[1] from regexp_matches(words, '\{\w+\}', 'g') as m order by 1)) > 1$$,
    'every phrase exists in every language, with the same placeholders'
);

select is(core.isolation_in_words(c.metres, c.reason, c.is_dark, core.analysis_words('en')), c.words, c.why)
from (
    values
    (
        78, 'unlit', true,
        'About 80 m of this stretch are isolated (no street lighting). It will be dark: if you can, take a lit, busier street.', 'after dark, the sentence about an isolated stretch is followed by advice'
    ),
    (100, 'far from houses', false, 'About 100 m of this stretch are isolated (far from houses).', 'by day isolation comes without advice'),
    (100, 'unlit', false, null, 'lighting does not matter by day'),
    (10, 'woods', true, null, 'a few metres are not mentioned'),
    (null, null, null, null, 'an analysis stored by an earlier release has no isolation data, and gets no sentence about it')
) as c (metres, reason, is_dark, words, why);
