"""Sign-up and its verification codes, over HTTP with real servers."""

import uuid
from concurrent.futures import ThreadPoolExecutor

import httpx

from tests.contract.people.person import OTHER_PASSWORD, PASSWORD, Person, other, signed
from tests.support.answers import assert_error
from tests.support.serving import bearer, no_texts_to


def test_a_person_signs_up_starts_a_journey_and_signs_out(person: Person) -> None:
    tokens = person.sign_up(language="pt-PT", device="Anna's phone")
    assert set(tokens) == {
        *("access_token", "token_type", "expires_in", "refresh_token", "user_id")
    }
    journey = {"journey_id": str(uuid.uuid4()), "from_lon": 7.42, "from_lat": 43.73}
    headers = signed(tokens)
    started = person.client.post("/rpc/start_journey", json=journey, headers=headers)
    assert started.status_code == 200, started.text
    signed_in = person.sign_in(device="tablet")
    assert signed_in.status_code == 200
    assert signed_in.headers["cache-control"] == "no-store"
    assert signed_in.json()["user_id"] == tokens["user_id"]
    sessions = person.client.get("/auth/sessions", headers=headers).json()
    assert [(s["device"], s["is_current"]) for s in sessions] == [
        ("tablet", False),
        ("Anna's phone", True),
    ]
    out = person.post("sign-out", refresh_token=tokens["refresh_token"])
    assert out.status_code == 204
    assert_error(person.refresh(tokens["refresh_token"]), 401, "SR041")
    assert person.refresh(signed_in.json()["refresh_token"]).status_code == 200
    row = person.database.execute(
        "select language, phone, password_hash like '$argon2id$v=19$m=19456,t=2,p=1$%%'"
        " from core.users where user_id = %s",
        [tokens["user_id"]],
    ).fetchone()
    assert row == ("pt-PT", person.phone, True)


def test_a_line_break_in_a_password_is_a_character_like_any_other(person: Person) -> None:
    password = "blue door 19901205\n"
    answer = person.post("sign-up", phone=person.phone, code=person.code(), password=password)
    assert answer.is_success, answer.text
    assert person.sign_in(password).is_success
    assert_error(person.sign_in(password.strip()), 401, "SR040")


def test_different_spellings_of_a_phone_number_or_email_reach_one_account(person: Person) -> None:
    person.sign_up()
    spaced = f"{person.phone[:4]} {person.phone[4:7]}-{person.phone[7:]}"
    answer = person.post("sign-in", phone=spaced, password=PASSWORD)
    assert answer.status_code == 200
    mailbox = f"Anna.{person.phone[-4:]}@Example.com"
    asked = person.post("codes", email=mailbox, purpose="sign_up")
    assert asked.status_code == 202
    template, code = person.text(mailbox.lower())
    assert template == "sign_up"
    made = person.post("sign-up", email=mailbox.upper(), code=code, password=PASSWORD)
    assert made.status_code == 201


def test_an_email_address_may_contain_non_ascii_letters(person: Person) -> None:
    name = f"jörg.{person.phone[-4:]}"
    asked = person.post("codes", email=f"{name}@münchen.example", purpose="sign_up")
    assert asked.status_code == 202
    written = {"email": f"{name.upper()}@xn--mnchen-3ya.example", "password": PASSWORD}
    code = person.text(f"{name}@münchen.example")[1]
    assert person.post("sign-up", code=code, **written).status_code == 201
    written["email"] = f"{name}@MÜNCHEN.example"
    assert person.post("sign-in", **written).status_code == 200


def test_sign_up_does_not_reveal_whether_an_account_exists(
    client: httpx.Client, person: Person
) -> None:
    person.sign_up()
    stranger = Person(client, person.database)

    def same(*answers: httpx.Response) -> None:
        found = [
            (
                a.status_code,
                a.content,
                {k: v for k, v in a.headers.items() if k not in ("date", "x-request-id")},
            )
            for a in answers
        ]
        assert found[0] == found[1]

    for purpose in ("sign_up", "reset_password"):
        same(person.ask(purpose), stranger.ask(purpose))
    assert person.text()[0] == "reset_password"
    assert stranger.text() == ("no_account", None)
    same(person.sign_in("wrong password"), stranger.sign_in("wrong password"))
    for path in ("sign-up", "reset-password"):
        same(
            person.post(path, phone=person.phone, code="000000", password=PASSWORD),
            stranger.post(path, phone=stranger.phone, code="000000", password=PASSWORD),
        )
    # Only the owner of the address, who receives the code, learns that the account exists.
    code = person.code()
    for wrong, expected in ((other(code), (400, "SR042")), (code, (409, "SR043"))):
        answer = person.post("sign-up", phone=person.phone, code=wrong, password=PASSWORD)
        assert_error(answer, *expected)


def test_a_code_is_void_after_many_wrong_guesses(person: Person) -> None:
    code = person.code()
    wrong = [f"{number:06}" for number in range(101) if f"{number:06}" != code][:100]

    def attempt(code: str) -> httpx.Response:
        return person.post("sign-up", phone=person.phone, code=code, password=PASSWORD)

    with ThreadPoolExecutor(8) as threads:
        answers = list(threads.map(attempt, wrong))
    for answer in answers:
        assert_error(answer, 400, "SR042")
    assert_error(attempt(code), 400, "SR042")
    query = "select from core.users where phone = %s"
    assert person.database.execute(query, [person.phone]).fetchone() is None


def test_concurrent_uses_of_a_code_create_one_account(person: Person) -> None:
    code = person.code()
    body = {"phone": person.phone, "code": code, "password": PASSWORD}
    with ThreadPoolExecutor(8) as threads:
        answers = list(threads.map(lambda _: person.post("sign-up", **body), range(8)))
    assert sorted(answer.status_code for answer in answers) == [201] + 7 * [409]


def test_concurrent_wrong_guesses_are_counted_up_to_the_limit_of_five(person: Person) -> None:
    person.code()
    body = {"phone": person.phone, "password": PASSWORD}
    wrong = other(person.text()[1])
    with ThreadPoolExecutor(8) as threads:
        list(threads.map(lambda _: person.post("sign-up", **body, code=wrong), range(8)))
    tries = "select tries from core.codes where address = %s"
    assert person.database.execute(tries, [person.phone]).fetchone() == (5,)


def test_a_second_address_can_be_verified(client: httpx.Client, person: Person) -> None:
    tokens = person.sign_up()
    mailbox = f"b{person.phone[-4:]}@example.com"
    headers = signed(tokens)
    asked = {"email": mailbox, "purpose": "verify"}
    assert_error(client.post("/auth/codes", json=asked), 401, "SR001")
    assert client.post("/auth/codes", json=asked, headers=headers).status_code == 202
    code = person.text(mailbox)[1]
    stranger = signed(Person(client, person.database).sign_up())
    body = {"email": mailbox, "code": code, "password": PASSWORD}
    assert_error(client.post("/auth/verify", json=body), 401, "SR001")
    assert_error(client.post("/auth/verify", json=body, headers=stranger), 400, "SR042")
    wrong = {**body, "password": OTHER_PASSWORD}
    assert_error(client.post("/auth/verify", json=wrong, headers=headers), 401, "SR040")
    elsewhere = bearer(sub=str(uuid.uuid4()))
    assert_error(client.post("/auth/verify", json=body, headers=elsewhere), 404, "SR048")
    assert client.post("/auth/verify", json=body, headers=headers).status_code == 204
    signed_in = person.post("sign-in", email=mailbox, password=PASSWORD)
    assert signed_in.json()["user_id"] == tokens["user_id"]


def test_message_limits_apply_whether_or_not_the_number_has_an_account(person: Person) -> None:
    person.sign_up()
    with no_texts_to("351", person.database):
        stranger = Person(person.client, person.database)
        for answer in (person.ask(), stranger.ask(), person.ask("reset_password")):
            assert_error(answer, 429, "SR046")
