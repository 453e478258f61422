"""The analysts' reference and the views' comments name only objects that analysts may use."""

import re

from ops.database.analysts import dictionary

COMMENTS = """
select d.description from pg_description as d, pg_identify_object(d.classoid, d.objoid, 0) as o
where d.objoid >= 16384 and o.schema = 'analytics'
"""
FORBIDDEN = """
select format('%s.%s', relnamespace::regnamespace, relname) from pg_class
where not has_table_privilege('analyst', oid, 'select')
    or not has_schema_privilege('analyst', relnamespace, 'usage')
union
select format('%s.%s', pronamespace::regnamespace, proname) from pg_proc
where not has_function_privilege('analyst', oid, 'execute')
    or not has_schema_privilege('analyst', pronamespace, 'usage')
"""


def test_the_reference_and_the_comments_name_nothing_that_is_refused(shared_db) -> None:
    texts = [dictionary.page(shared_db), *(text for (text,) in shared_db.execute(COMMENTS))]
    named = set(re.findall(r"\w+\.\w+", "\n".join(texts)))
    assert "analytics.smallest_group" in named
    assert named & {name for (name,) in shared_db.execute(FORBIDDEN)} == set()
