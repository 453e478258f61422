create or replace function core.clock_in_shift(p_hours int4range, p_seed text) returns text
language sql immutable strict parallel safe security invoker
set search_path = core, public, pg_temp
as $$
select (lower(p_hours) + ('x' || left(md5(p_seed), 7))::bit(28)::integer % (upper(p_hours) - lower(p_hours))) % 24 || ':30:30'
$$;

comment on function core.clock_in_shift(int4range, text) is
'Returns a pseudo-random time of day within a police shift, for a crime of which only the shift is known. The same seed always gives the same time. Crimes are spread over the hours of their shift, because putting them all in the middle would make one hour look dangerous and the others safe. The seconds are always 30, which is how core.has_hour recognises such a time.';
