create or replace function core.edition_trials()
returns table (trial integer, name text, same_time text, square_degrees float8, is_by_kind boolean, evidence text)
language sql immutable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
-- The trials run in the order of their numbers, which must have no gap. Each sees only the crimes that are still
-- unpaired, so the strictest come first. 0.001 degrees are about 100 m. The odd sizes give the grids different lines,
-- so that the next grid joins a pair that one grid has parted.
--
-- The evidence says how far core.is_edition and core.is_rewritten trust a pair:
--   certain  Minute, neighbourhood and kind agree, which does not happen by chance.
--   sure     Chance is so rare that a few such pairs show an edition.
--   weak     In a dense city some unrelated crimes pair, so only many such pairs show an edition.
values
(1, 'position rounded', 'minute', 0.0010::float8, true, 'certain'),
(2, 'moved by a few streets', 'minute', 0.0053, true, 'certain'),
(3, 'renamed and moved', 'minute', 0.0037, false, 'sure'),
(4, 'renamed and moved further', 'minute', 0.0079, false, 'sure'),
(5, 'hour changed', 'day', 0.0001, true, 'sure'),
(6, 'moved across the town', 'minute', 0.0999, true, 'weak'),
(7, 'hour changed and position rounded', 'day', 0.0010, true, 'weak'),
(8, 'hour changed and moved', 'day', 0.0023, true, 'weak'),
(9, 'hour changed and renamed', 'day', 0.0001, false, 'weak'),
(10, 'hour changed, renamed and position rounded', 'day', 0.0010, false, 'weak'),
(11, 'date changed', 'year', 0.0010, true, 'weak'),
(12, 'date changed and renamed', 'year', 0.0010, false, 'weak')
$$;

comment on function core.edition_trials() is
'Lists the ways in which a publisher may have edited a crime. A trial groups the crimes that share a minute, day or '
'year, a square of a grid, and perhaps a category. It pairs a group that has as many rows of the file as stored '
'crimes. Unrelated crimes seldom form such a group, however dense they are.';
