create or replace function core.rewritten_time(p_text text) returns text
language plpgsql immutable strict parallel safe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_text text := lower(translate(p_text, E'\u00a0\u2007\u2009\u202f\u3000\u200e\u200f', '     '));
    v_name text;
    v_clock text;
    v_found text [];
begin
    -- Handle months that look like numbers or have a unit: 201903; 2019.03; 03.2019; 2019 03; 2019M03; 2019年3月.
    -- "2019.1" is not accepted, because a spreadsheet writes October so.
    if length(v_text) <= 9 then
        v_text := regexp_replace(v_text, '^(19\d\d|20\d\d)\.?(0[1-9]|1[0-2])(\.0)?$', '\1-\2');
        v_text := regexp_replace(v_text, '^(19\d\d|20\d\d)(?:[ _]|[- ]?m|[年년] ?)(\d\d?)[月월]?$', '\1-\2');
        v_text := regexp_replace(v_text, '^(0?[1-9]|1[0-2])[. ](19\d\d|20\d\d)$', '\2-\1');
    end if;
    if v_text ~ '^\d+(\.\d*)?$' then
        return core.time_of_number(v_text);
    end if;
    -- Remove the spaces within a date, so that "5. 3. 2019" becomes "5.3.2019".
    v_text := rtrim(replace(regexp_replace(v_text, ' +', ' ', 'g'), '. ', '.'), '., ');

    -- Handle month names: Tuesday, March 5th, 2019; 05-Mar-19; 2019 March 5; 5 de marzo de 2019; 05MAR2019:22:40;
    -- Mar-19; 2019-Mar.
    v_text := replace(regexp_replace(v_text, '^(mon|tue|wed|thu|fri|sat|sun)[a-z]*[., ]+', ''), ' de ', ' ');
    v_name := substring(v_text from '[^\d\s.,:/+-]{3,}');
    if core.month_number(v_name) is not null then
        v_found := regexp_match(
            btrim(replace(v_text, v_name, ' '), ' -/.,'),
            '^(?:(\d{1,4})(?:st|nd|rd|th)?[-/., ]+)?(\d{4}(?!\d)|\d\d?(?![\d:.]))[ ,:]*(.*)$'
        );
        v_text := case
            when length(v_found[1]) = 4 then format('%s-%s-%s %s', v_found[1], core.month_number(v_name), v_found[2], v_found[3])
            when v_found[1] is not null then format('%s-%s-%s %s', core.full_year(v_found[2]), core.month_number(v_name), v_found[1], v_found[3])
            -- "Mar 19" is not accepted as a month, because it may mean 19 March.
            when length(v_found[2]) = 4 or v_text ~ '^[^\d\s]+-\d\d$' then format('%s-%s', core.full_year(v_found[2]), core.month_number(v_name))
        end;
    end if;

    -- Normalise the time of day: 20190305T2240; 05/03/2019 2240; 3/5/2019, 10:40:00 p. m.; 05.03.2019 22.40; 05-MAR-19
    -- 10.40.00.000000 PM.
    v_text := regexp_replace(rtrim(v_text), '^([\d/.-]+)(, ?|t)(?=\d)', '\1 ');
    v_text := regexp_replace(v_text, '^(\d{4})(\d\d)(\d\d)(?= )', '\1-\2-\3');
    v_text := regexp_replace(v_text, '^([\d/.-]+ \d\d)(\d\d)(\d\d)?(?!\d)', '\1:\2:\3');
    -- Handle "7pm" and "7.30pm".
    v_text := regexp_replace(regexp_replace(v_text, '^([\d/.-]+ \d\d?) ?([ap])', '\1:00 \2'), '(\.\d\d)([ap])', '\1 \2');
    v_clock := substring(v_text from '( \d\d?\.\d\d(?:\.\d\d(?:\.\d+)?)?)(?: |$)');
    v_text := coalesce(replace(v_text, v_clock, regexp_replace(regexp_replace(v_clock, '\.', ':'), '\.', ':')), v_text);
    v_text := regexp_replace(regexp_replace(v_text, ':(?!\d)', ''), '(?<=\d) ?([ap])(m|\. ?m)?\.?(?= |$)', ' \1m');
    -- Normalise the zone: UTC+01:00; GMT-0500 (Eastern Standard Time); -05:00[America/New_York]; +0000 UTC.
    v_text := regexp_replace(regexp_replace(v_text, ' *([[(].*|(?<=[-+]\d{4}) utc)$', ''), ' (utc|gmt)(?=[-+])', ' ');

    -- Drop the time of day after a month, as core.at_time_of_day does.
    v_text := regexp_replace(v_text, '^(\d{4}[-/]\d\d?|\d\d?[-/]\d{4}) \d\d?:[\d:]+( [ap]m)?$', '\1');

    return case
        when v_text ~ '^\d\d?[-/]\d{4}$' then right(v_text, 4) || '-' || lpad(left(v_text, -5), 2, '0')
        when v_text ~ '^\d{4}[-/]\d\d?$' then left(v_text, 4) || '-' || lpad(substr(v_text, 6), 2, '0')
        when v_text ~ (
            '^(\d{4}[-/.]\d\d?[-/.]\d\d?|\d\d?[-/.]\d\d?[-/.](\d\d|\d{4}))'
            || '( \d\d?:\d\d(:\d\d([.,]\d+)?)?( [ap]m)?( ?(z|[-+]\d\d?(:?\d\d)?)| [a-z]{3,5}| [a-z]+/[a-z_/+-]+)?)?$'
        ) then replace(v_text, ',', '.')
    end;
end
$$;

comment on function core.rewritten_time(text) is
'Rewrites a time in a rare format into one that core.local_time parses. It handles serial numbers (core.time_of_number), month names, weekdays and times of day without a colon. Returns null if the text is not recognised as a time.';
