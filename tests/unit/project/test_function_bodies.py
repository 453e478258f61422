"""`make lint` checks the bodies of new SQL functions."""

import pytest

from tests.lint.function_bodies import findings, problems

GOOD = """declare
    v_city core.cities; v_all core.cities[]; v_row core.users%rowtype; v_at geometry(point, 4326);
    v_count bigint := (select count(*) from core.cities);
begin
    -- A comment may say SELECT; so may the text 'größer'.
    select c.*
    into strict v_city from core.cities as c where c.name = 'SELECT; größer' for update;
    for v_city in select * from core.cities loop
        perform core.touch(v_city.city_id);
    end loop;
    insert into core.regions (prefix) values ('u') on conflict (prefix) do update set label = ''
    returning 1 into v_count;
    v_row.user_id := null;
    select null, 1 into v_at, v_count;
    create policy own on core.cities for select using (true);
end"""


def function(language, body):
    return f"-- A.\ncreate function core.f() returns void language {language} as $$\n{body}\n$$;\n"


def test_a_tidy_body_passes():
    assert findings(function("plpgsql", GOOD)) == []


@pytest.mark.parametrize(
    ("language", "body", "line", "words"),
    [
        ("sql", "SELECT a,b FrOm x WHERE (((;", 3, "cannot parse"),
        ("sql", "select a\nFROM x", 4, "CP01"),
        ("sql", f"select 1\n-- {'x' * 118}", 4, "121 characters"),
        ("plpgsql", "garbage", 3, "cannot parse"),
        ("plpgsql", GOOD.replace("end loop;", ""), 18, "cannot parse"),
        ("plpgsql", GOOD.replace("select null,", "garbage"), 16, "garbage"),
        ("plpgsql", GOOD.replace(":= null", ":= 1 +"), 15, "cannot parse"),
        ("plpgsql", GOOD.replace("v_row.user_id", "v_typo"), 15, "not a known variable"),
        ("plpgsql", GOOD.replace(":= null", ":= 'open"), 15, "unterminated"),
        ("plpgsq", GOOD, 2, "language"),
        ("plpgsql", GOOD.replace("count(*)", "COUNT(*)"), 5, "CP03"),
        ("plpgsql", GOOD.replace("as c where", "c where"), 9, "AL01"),
        ("plpgsql", GOOD.replace("city_id)", "city_id,1)"), 11, "LT01"),
        ("plpgsql", GOOD.replace("('u')", "(('u')"), 13, "cannot parse"),
    ],
    ids=range(14),
)
def test_a_mistake_in_a_body_is_named_with_its_line(language, body, line, words):
    [(found_line, message)] = findings(function(language, body))
    assert (found_line, words in message) == (line, True), message


def test_only_new_functions_are_checked_and_a_removed_one_leaves_the_list(tmp_path):
    (tmp_path / "moved.sql").write_text(function("sql", "SELECT 1"))
    assert list(problems(tmp_path, {"core.f"})) == []
    new, removed = problems(tmp_path, {"core.g"})
    assert "moved.sql:3: CP01" in new
    assert removed.startswith("core.g no longer exists")
