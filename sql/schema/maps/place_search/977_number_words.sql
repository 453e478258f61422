-- Numbers in English, Spanish, Portuguese, French, German and Hindi, Italian up to 31, and Roman numerals.
delete from core.number_words;

with
-- Commas separate a list's numbers, which begin at `start` and grow by `step`. Each word takes each of the endings.
lists (start, step, endings, words) as (
    values
    (1, 1, '', 'one, two, three, four, five, six, seven, eight, nine, ten, eleven, twelve, thirteen, fourteen'),
    (15, 1, '', 'fifteen, sixteen, seventeen, eighteen, nineteen'),
    (20, 10, '', 'twenty, thirty, forty, fifty, sixty, seventy, eighty, ninety, hundred'),
    (1, 1, '', 'first, second, third, fourth, fifth, sixth, seventh, eighth, ninth, tenth, eleventh, twelfth'),
    (13, 1, 'teenth', 'thir, four, fif, six, seven, eigh, nine'),
    (20, 10, 'th', 'twentie, thirtie, fortie, fiftie, sixtie, seventie, eightie, ninetie, hundred'),
    (1, 1, '', 'un uno una primer, dos, tres tercer, cuatro, cinco, seis, siete, ocho, nueve, diez, once, doce, trece'),
    (14, 1, '', 'catorce, quince, dieciséis, diecisiete, dieciocho, diecinueve, veinte, veintiuno veintiuna veintiún'),
    (22, 1, '', 'veintidós, veintitrés, veinticuatro, veinticinco, veintiséis, veintisiete, veintiocho, veintinueve'),
    (30, 10, '', 'treinta, cuarenta, cincuenta, sesenta, setenta, ochenta, noventa, cien ciento'),
    (200, 100, 'os|as', 'doscient, trescient, cuatrocient, quinient, seiscient, setecient, ochocient, novecient'),
    (1, 1, 'o|a', 'primer primeir, segund, tercer terceir, cuart quart, quint, sext, séptim sétim, octav oitav'),
    (9, 1, 'o|a', 'noven non, décim, undécim decimoprimer, duodécim decimosegund, decimotercer, decimocuart'),
    (15, 1, 'o|a', 'decimoquint, decimosext, decimoséptim, decimoctav, decimonoven, vigésim'),
    (1, 1, '', 'um uma, dois duas, três, quatro, cinco, seis, sete, oito, nove, dez, onze, doze, treze'),
    (14, 1, '', 'catorze quatorze, quinze, dezasseis dezesseis, dezassete dezessete, dezoito, dezanove dezenove'),
    (20, 10, '', 'vinte, trinta, quarenta, cinquenta, sessenta, setenta, oitenta, noventa, cem cento'),
    (200, 100, 'os|as', 'duzent, trezent, quatrocent, quinhent, seiscent, setecent, oitocent, novecent'),
    (1, 1, '', 'un une premier première, deux, trois, quatre, cinq, six, sept, huit, neuf, dix, onze, douze, treize'),
    (14, 1, '', 'quatorze, quinze, seize'),
    (20, 10, '', 'vingt vingts, trente, quarante, cinquante, soixante, septante, huitante, nonante, cent cents'),
    (1, 1, 'ième', 'un, deux, trois, quatr, cinqu, six, sept, huit, neuv, dix, onz, douz, treiz, quatorz, quinz, seiz'),
    (20, 10, 'ième', 'vingt, trent, quarant, cinquant, soixant'),
    (1, 1, '', 'primo, due, tre, quattro, cinque, sei, sette, otto, nove, dieci, undici, dodici, tredici'),
    (14, 1, '', 'quattordici, quindici, sedici, diciassette, diciotto, diciannove, venti, ventuno, ventidue'),
    (23, 1, '', 'ventitré, ventiquattro, venticinque, ventisei, ventisette, ventotto, ventinove, trenta, trentuno'),
    (1, 1, '', 'eins, zwei, drei, vier, fünf fuenf, sechs, sieben, acht, neun, zehn, elf, zwölf zwoelf'),
    (1, 1, 'te|ten|ter|tes', 'ers, zwei, drit, vier, fünf fuenf, sechs, sieb sieben, ach, neun, zehn, elf, zwölf'),
    (13, 1, 'zehn|zehnte|zehnten|zehnter|zehntes', 'drei, vier, fünf fuenf, sech, sieb, acht, neun'),
    (1, 1, '', 'एक, दो, तीन, चार, पाँच पांच, छह छः, सात, आठ, नौ, दस, ग्यारह, बारह, तेरह, चौदह, पंद्रह पन्द्रह, सोलह'),
    (17, 1, '', 'सत्रह, अठारह, उन्नीस, बीस, इक्कीस, बाईस, तेईस, चौबीस, पच्चीस, छब्बीस, सत्ताईस, अट्ठाईस, उनतीस'),
    (30, 10, '', 'तीस, चालीस, पचास, साठ, सत्तर, अस्सी, नब्बे, सौ'),
    (1, 1, 'ा|ी', 'पहल, दूसर, तीसर, चौथ'),
    (5, 1, '', 'पाँचवीं पांचवीं, छठी छठा, सातवीं, आठवीं, नौवीं, दसवीं'),
    (1000, 0, '', 'thousand mil mille tausend हज़ार')
),

german_tens (number, word) as (
    select
        10 + 10 * t.n,
        t.word
    from
        unnest('{zwanzig,dreißig,vierzig,fünfzig,sechzig,siebzig,achtzig,neunzig}'::text[])
        with ordinality as t (word, n)
),

spellings (number, words) as (
    select
        l.start + l.step * (g.n - 1),
        w.word || e.ending
    from lists as l
    cross join lateral string_to_table(l.words, ', ') with ordinality as g (words, n)
    cross join lateral string_to_table(g.words, ' ') as w (word)
    cross join lateral regexp_split_to_table(l.endings, '\|') as e (ending)
    union all
    select
        t.number + u.n - 1,
        u.word || t.word || e.ending
    from german_tens as t
    cross join
        unnest('{"",einund,zweiund,dreiund,vierund,fünfund,sechsund,siebenund,achtund,neunund}'::text[])
        with ordinality as u (word, n)
    cross join unnest('{"",ste,sten,ster,stes}'::text[]) as e (ending)
    union all
    -- A single letter is more often an initial.
    select
        r.n,
        to_char(r.n, 'FMRN')
    from generate_series(2, 31) as r (n)
    where r.n not in (5, 10)
)

insert into core.number_words (word, number, is_english_ordinal, is_ambiguous)
select distinct
    w.word,
    s.number,
    w.word ~ '^(first|second|third|[a-z]+th)$',
    w.word = any('{un,une,uno,una,um,uma,dos,do,das,bis,due,tre,sei,otto}')
    or w.word = any('{quinta,cuarto,quarto,primo,cent,cents,mille,vi,xi}')
from spellings as s
cross join lateral unnest(core.plain_words(s.words)) as w (word);
