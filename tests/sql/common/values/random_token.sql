-- A token survives an SMS, and has 256 random bits.
select plan(4);

create temporary table tokens as select core.random_token() as token from generate_series(1, 5000);
create temporary table signs as
select
    sign,
    count(*) as times
from tokens as t, string_to_table(t.token, null) as sign
group by sign;

select is_empty($$select from tokens where token !~ '^[A-Za-z0-9]{43}$'$$, 'a token has 43 letters and digits');
select is(count(distinct t.token), 5000::bigint, 'no token repeats') from tokens as t;
select is(count(*), 62::bigint, 'all letters and digits occur') from signs;
-- Each is expected 3,468 times, with a standard deviation of 58.
select is_empty('select from signs where times not between 3000 and 3940', 'they are equally likely');
