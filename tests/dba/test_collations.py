"""A collation whose library has changed is a concern, until its remedy has been run."""

import psycopg

from ops.database.schema import sources
from tests.support.remedies import commands, concerns, run


def repair(db: psycopg.Connection, words: str) -> None:
    reindex, refresh = commands(db, "collations", words)
    run(db, reindex)
    run(db, refresh)
    assert concerns(db, "collations") == {}


def test_changed_collations_are_named_until_the_indexes_are_rebuilt(primary) -> None:
    create = "create database \"In-English\" template template0 locale_provider icu icu_locale 'en'"
    older = "update pg_collation set collversion = '1.0' where collname = %s"
    with psycopg.connect(primary.conninfo("postgres"), autocommit=True) as admin:
        admin.execute(create)
        try:
            sources.install(primary.conninfo("In-English"))
            with psycopg.connect(primary.conninfo("In-English"), autocommit=True) as db:
                db.execute(older, ["de-x-icu"])
                assert concerns(db, "collations") == {}, "nothing uses that one"
                db.execute('create index on core.cities (name collate "de-x-icu")')
                repair(db, '"de-x-icu" has changed from version 1.0')
                db.execute('create collation plain from "C"; create table t (a text collate plain)')
                db.execute(older, ["plain"])
                repair(db, "plain has changed from version 1.0 to none")
                db.execute("update pg_database set datcollversion = '1.0' where datname ^@ 'In-'")
                repair(db, "The database's collation has changed from version 1.0")
        finally:
            admin.execute('drop database "In-English" with (force)')
