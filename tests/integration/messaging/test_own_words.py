"""Our own text is never its reader's cry, in any language and whatever the service is called."""

import pytest

from common import languages
from worker.channels.texts import message

CRY = "help me he is following me, SOS, Hilfe"
LABELS = (
    "Safe Route: ",
    "Night Walks: ",
    "SOS: ",
    "[Help Me Home] ",
    "St. Mary\u2019s Caminhão Sûr \u2013 ",
    'The "SOS" Night Walking Service of the University of Oxford: ',
    "सुरक्षित रास्ता: ",
    "",
)
FORMS = (
    "Liked “{}”",
    'Liked "{}"',
    "„{}“ gefällt mir",
    "👍 to \u2018{}\u2019",
    "A aimé « {:.50}… »",
    "Loved “{cut}…”",
    'Loved "{cut}..."',
    "{}",
)
_RELABEL = """
update core.message_templates set body = regexp_replace(body, '^Safe Route ?: ', %s)
where channel = 'sms'
"""
_RENAME = "update core.branding set name = %s"
_TEXT = """
select core.message_text(
    %s, 'sms', %s, '+442079460100', '112', p_advice => 'read_quoted_words', p_has_notice => %s,
    p_has_quotes => true
)
"""


def sms(db, template: str, language: str, *, has_notice: bool = True) -> str:
    parameters = {
        "from_name": "Ana",
        "lon": -0.127761,
        "lat": 51.507351,
        "raised_at": "2026-11-23T22:51:07+00:00",
        "link": "https://walks.example.org/alert#" + 43 * "x",
        "quotes": "",
        "quoted_texts": [{"author": "Ana", "words": CRY * 3}, {"author": "Mum", "words": CRY}],
    }
    text = db.execute(_TEXT, [template, language, has_notice]).fetchone()[0]
    return message(text, parameters, "sms", language)[1]


def own_words(db, text: str) -> str:
    return db.execute("select core.own_words(%s)", [text]).fetchone()[0]


def is_cry(db, text: str) -> bool:
    query = "select core.reply_meaning(core.own_words(%s), 'walker') in ('help', 'own_help')"
    return db.execute(query, [text]).fetchone()[0]


@pytest.mark.parametrize(
    ("change", "label"),
    [
        *(pytest.param(_RELABEL, label, id=label) for label in LABELS),
        *(pytest.param(_RENAME, name, id=name) for name in ("SOS", "St. Mary\u2019s SOS Sûreté")),
    ],
)
def test_a_reaction_is_no_cry_but_her_words_beside_it_are(shared_db, change, label: str) -> None:
    wrong = []
    with shared_db.transaction(force_rollback=True):
        shared_db.execute(change, [label])
        for language in languages.read("messages"):
            alert = sms(shared_db, "alert_sos", language)
            for ours in (alert, sms(shared_db, "wrote_after_end", language, has_notice=False)):
                cut = ours[: ours.index("following")]
                replies = [form.format(ours, cut=cut) for form in FORMS]
                wrong += [(own_words(shared_db, r), r) for r in replies if is_cry(shared_db, r)]
            assert is_cry(shared_db, f"“{alert}” no, help")
            assert is_cry(shared_db, f"help me\n{alert}")
    assert not wrong


def test_a_text_from_before_a_rename_or_with_another_notice_is_still_ours(shared_db) -> None:
    with shared_db.transaction(force_rollback=True):
        before = sms(shared_db, "alert_sos", "en")
        shared_db.execute(_RELABEL, ["Night Walks: "])
        shared_db.execute(
            "update core.message_templates set body = regexp_replace(replace(body, 'Reply OK',"
            """ 'Text "OK"'), 'Not an emergency service.*', 'For help, ring SOS Campus.')"""
        )
        for ours in (before, sms(shared_db, "alert_sos", "en")):
            assert own_words(shared_db, f'Liked "{ours}"') == "Liked “…”"
            assert not is_cry(shared_db, ours)


@pytest.mark.parametrize("label", ["Safe Route: ", "SOS: ", ""])
def test_her_own_quotations_stay_hers(shared_db, label: str) -> None:
    texts = (
        '"help me he is following me"',
        "“SOS he is following me…”",
        'he is here\nI shouted: "help me please" but nobody came',
        "'Bea is asking for help'",
        "Ana has stopped moving during a walk, help",
        "SOS: he is following me",
    )
    with shared_db.transaction(force_rollback=True):
        shared_db.execute(_RELABEL, [label])
        assert tuple(own_words(shared_db, text) for text in texts) == texts
