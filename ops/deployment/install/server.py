"""Check the primary before an installation: rights, roles, extensions and the database.

The checks change nothing. Managed providers grant rights in different ways, so each right is tested
by using it on a temporary role, in a transaction that is rolled back.
"""

from collections.abc import Iterator
from dataclasses import replace
from typing import Any

import psycopg
from psycopg import sql
from psycopg.conninfo import make_conninfo

from common.settings import Settings
from common.system.findings import Finding
from ops.database.schema import sources
from ops.deployment.install import checks, needs
from ops.deployment.install.addresses import reason
from ops.deployment.install.needs import OWNER
from ops.servers.postgres import MINIMUM_VERSION
from ops.shared import logins

_DBA = "or have a superuser run the output of `saferoute install --sql`"
_PROVIDERS_ADMINS = ["rds_superuser", "cloudsqlsuperuser", "azure_pg_admin"]
"""The admin roles of managed PostgreSQL providers.

Their members may create extensions that otherwise need a superuser.
"""
_ALLOW_LISTS = ("azure.extensions", "rds.allowed_extensions")
_OTHER_CONNECTIONS = 30
"""The number of connections that the lane for alarms, the workers, the route engine and `saferoute`
commands need, in addition to the API's connections.
"""
_TRIAL_ROLE = "saferoute_trial"
_OTHER_INSTALLATION = """
select d.datname from pg_shdepend as s inner join pg_database as d on d.oid = s.dbid
where s.refobjid = to_regrole(%s) and s.deptype = 'o' and d.datname <> %s limit 1
"""
_UNSHARED_TABLE = """
select from pg_class as c
where c.relnamespace = to_regnamespace(%s) and c.relkind = 'r'
    and not has_table_privilege(c.oid, 'insert with grant option')
    and not coalesce(has_table_privilege(to_regrole(%s), c.oid, 'insert'), false)
"""


class Primary:
    """The checks of the primary server, run as the admin user.

    The connection is to Safe Route's database or, if that does not exist yet, to another database
    of the same server.
    """

    def __init__(self, settings: Settings, connection: psycopg.Connection) -> None:
        """Read the server's basic state. `connection` must be in autocommit mode."""
        self._settings, self._connection = settings, connection
        self._admin, self._name = connection.info.user, settings.database
        self._needs = needs.read()
        self._is_inside = connection.info.dbname == self._name
        self._is_superuser = self._value("select current_setting('is_superuser')::boolean")
        self.is_installed = self._is_inside and self._value(
            "select exists (select from pg_class where relname = 'migrations'"
            " and relnamespace = to_regnamespace('core') and relowner = to_regrole(%s))",
            OWNER,
        )
        self.other_installation: str | None = self._value(_OTHER_INSTALLATION, OWNER, self._name)
        """The name of another database on this server in which Safe Route is installed, or None.
        Both installations would share the same roles and passwords.
        """

    def check(self) -> Iterator[Finding]:
        """Run all checks of the primary and yield their findings."""
        major = self._connection.info.server_version // 10000
        if major < MINIMUM_VERSION:
            text = f"version {major} is too old: {MINIMUM_VERSION} or newer is needed"
            yield Finding("PostgreSQL", "problem", text)
            return
        yield Finding("PostgreSQL", "ok", f"version {major}, as {self._admin}")
        yield from self._server()
        for subject, problems, fine in (
            ("database", self._database(), self._state()),
            ("roles", self._roles(), f"Safe Route uses {len(self._needs.roles)} roles"),
            ("extensions", self._extensions(), ", ".join(self._needs.extensions)),
        ):
            found = [Finding(subject, "problem", text) for text in problems]
            yield from found or [Finding(subject, "ok", fine)]
        unset = checks.unset_log_settings(self._connection)
        yield from checks.log_findings(
            {name: value for name, value in unset.items() if not self._may_set(name, value)}
        )
        # A missing pg_dump is only a warning here, because the workers may run on another machine.
        for finding in checks.pg_dump_for(major):
            yield replace(finding, level="warning") if finding.level == "problem" else finding

    def _state(self) -> str:
        if self.is_installed:
            return f"{self._name} is installed"
        return f"{self._name} is empty" if self._is_inside else f"{self._name} will be created"

    def _server(self) -> Iterator[Finding]:
        try:
            self._value("select pg_walfile_name(pg_current_wal_flush_lsn())")
        except psycopg.Error as error:
            text = (
                f"the server does not report its WAL position, which the API needs: {reason(error)}"
            )
            yield Finding("PostgreSQL", "problem", text)
        most = int(self._value("select current_setting('max_connections')"))
        wanted = self._settings.database_connections + _OTHER_CONNECTIONS
        if most < wanted:
            text = (
                f"max_connections is {most}, and about {wanted} are needed: raise it, or lower "
                "SAFEROUTE_DATABASE_CONNECTIONS"
            )
            yield Finding("PostgreSQL", "warning", text)

    def _database(self) -> Iterator[str]:
        name, admin = self._name, self._admin
        owns = self._value(
            "select pg_has_role(datdba, 'usage') from pg_database where datname = %s", name
        )
        if owns is None and not self._has_attribute("rolcreatedb"):
            yield f"{admin} may not create {name}: give it CREATEDB, {_DBA}"
        elif owns is False:
            yield f"{admin} does not own {name}: name another database, or make it the owner"
        elif owns and not self._is_inside:
            yield f"{admin} cannot connect to {name}: check pg_hba.conf"
        encoding = self._value(
            "select pg_encoding_to_char(encoding) from pg_database where datname = %s",
            "template1" if owns is None else name,
        )
        if encoding not in ("UTF8", None):
            yield f"the encoding is {encoding}: create {name} from template0, with UTF8"
        is_new = self._is_inside and not self.is_installed
        if is_new and (found := self._value(self._needs.foreign_object_query().as_string())):
            yield f"{name} already has {found}: Safe Route needs a database of its own"

    def _roles(self) -> Iterator[str]:
        wanted, admin = self._needs.roles, self._admin
        query = "select rolname, shobj_description(oid, 'pg_authid') from pg_roles"
        present: dict[str, str | None] = dict(self._connection.execute(query).fetchall())
        ours = [
            name
            for name, comment in wanted.items()
            if name in present and (self.is_installed or present[name] == comment)
        ]
        for name in wanted:
            if name in present and name not in ours:
                yield (
                    f"{name} exists and was not created by Safe Route, which would give it rights "
                    f"and change its settings: rename it (alter role {name} rename to ...), or use "
                    "another server"
                )
        if not self._has_attribute("rolinherit"):
            yield (
                f"the role {admin} does not inherit the rights of its groups: run `alter role "
                f"{admin} inherit`"
            )
        if wanted.keys() - present.keys():
            if not self._is_allowed(None):
                yield f"{admin} may not create roles: give it CREATEROLE, {_DBA}"
            elif OWNER not in ours and not any(
                self._is_allowed(sql.SQL(f"grant {role} to {_TRIAL_ROLE}"))
                for role in ("pg_read_all_stats", "pg_monitor")
            ):
                yield (
                    f"{admin} may not grant the right to monitor replication: run `grant "
                    f"pg_read_all_stats to {admin} with admin option`, {_DBA}"
                )
        elif unusable := [name for name in needs.PASSWORDS if name in ours and self._lacks(name)]:
            yield (
                f"{admin} has no rights over the roles {', '.join(unusable)}: grant it these "
                f"roles, {_DBA}"
            )
        if self.other_installation and not self._has_shared_passwords():
            yield (
                f"the Safe Route in database {self.other_installation} uses the same roles with "
                "other passwords, and new ones would lock it out: copy the passwords from its "
                "settings, or use another server"
            )

    def _lacks(self, role: str) -> bool:
        """Return whether the admin lacks this role's privileges and also may not grant the role."""
        grant = sql.SQL("grant {} to {}").format(*map(sql.Identifier, (role, _TRIAL_ROLE)))
        return not (self._value("select pg_has_role(%s, 'usage')", role) or self._is_allowed(grant))

    def _has_shared_passwords(self) -> bool:
        where = make_conninfo(self._settings.admin_conninfo, dbname=self.other_installation)
        return all(
            logins.signs_in(role, getattr(self._settings, name).get_secret_value(), where)
            for role, name in needs.PASSWORDS.items()
            # Do not test the role `analyst`, because pg_hba.conf may let it log in only on a
            # standby.
            if role != "analyst"
        )

    def _extensions(self) -> Iterator[str]:
        for name, schema in self._needs.extensions.items():
            found = self._is_inside and self._value(
                "select extnamespace::regnamespace::text from pg_extension where extname = %s", name
            )
            if not found:
                yield from self._missing_extension(name)
            elif found != schema:
                yield f"{name} is in the schema {found}: drop it, so that it is created in {schema}"
            elif schema != "public" and self._value(
                f"select exists ({_UNSHARED_TABLE})", schema, OWNER
            ):
                yield f"{self._admin} cannot grant rights on {name}: make it the owner, {_DBA}"

    def _missing_extension(self, name: str) -> Iterator[str]:
        is_open = self._value(
            "select v.trusted or not v.superuser from pg_available_extensions as e"
            " inner join pg_available_extension_versions as v"
            " on (v.name, v.version) = (e.name, e.default_version) where e.name = %s",
            name,
        )
        if is_open is None:
            yield f"{name} is not available on this server: install its package there"
            return
        for parameter in _ALLOW_LISTS:
            allowed = self._listed(parameter)
            if allowed is not None and allowed.isdisjoint((name, "*")):
                yield f"{name} is not allowed: add it to the server parameter {parameter}"
                return
        is_providers_admin = self._value(
            "select bool_or(pg_has_role(oid, 'member')) from pg_roles where rolname = any(%s)",
            _PROVIDERS_ADMINS,
        )
        is_listed = name in (self._listed("extwlist.extensions") or ())
        if not (self._is_superuser or is_open or is_providers_admin or is_listed):
            yield (
                f"{self._admin} may not create {name}: create it in {self._name} (schema "
                f"{self._needs.extensions[name]}) as your provider describes, {_DBA}"
            )
        elif not self._is_superuser and self._needs.extensions[name] != "public":
            yield from self._future_grants(name, is_listed=is_listed)

    def _future_grants(self, name: str, *, is_listed: bool) -> Iterator[str]:
        """Check that the admin could grant rights on an extension's tables after creating it."""
        schema = self._needs.extensions[name]
        if self._is_inside:
            create = sql.SQL("create schema if not exists {0}; create extension {1} schema {0}")
            try:
                with self._connection.transaction(force_rollback=True):
                    self._connection.execute(create.format(*map(sql.Identifier, (schema, name))))
                    is_unshared = self._value(f"select exists ({_UNSHARED_TABLE})", schema, OWNER)
            except psycopg.Error as error:
                yield f"creating {name} fails ({reason(error)}): ask your provider, {_DBA}"
                return
        else:
            # pgextwlist creates the tables as a superuser. Only its custom scripts can share them.
            is_unshared = is_listed and not any(self._listed("extwlist.custom_path") or ())
        if is_unshared:
            yield (
                f"{self._admin} may create {name}, but could not grant rights on its tables: ask "
                f"your provider for them with the grant option, {_DBA}"
            )

    def _listed(self, parameter: str) -> set[str] | None:
        """Return the entries of a server parameter that holds a comma-separated list.

        Return None if the server has no such parameter.
        """
        value = self._value("select setting from pg_settings where name = %s", parameter)
        return None if value is None else {entry.strip().lower() for entry in value.split(",")}

    def _has_attribute(self, column: str) -> bool:
        query = f"select rolsuper or {column} from pg_roles where rolname = current_user"  # noqa: S608
        return bool(self._value(query))

    def _may_set(self, name: str, value: str) -> bool:
        statement = sql.SQL("alter role {} set {} = {}")
        return self._is_allowed(
            statement.format(sql.Identifier(_TRIAL_ROLE), sql.Identifier(name), value)
        )

    def _is_allowed(self, statement: sql.SQL | sql.Composed | None) -> bool:
        """Return whether the admin may create a temporary test role and then run `statement`.

        If `statement` is None, only the role is created. The transaction is always rolled back.
        """
        if self._is_superuser:
            return True
        try:
            with self._connection.transaction(force_rollback=True):
                self._connection.execute(f"create role {_TRIAL_ROLE}")
                if statement is not None:
                    self._connection.execute(statement)
        except psycopg.errors.InsufficientPrivilege:
            return False
        return True

    def _value(self, query: str, *values: object) -> Any:
        row = self._connection.execute(query.encode(), values or None).fetchone()
        return None if row is None else row[0]


def connect(settings: Settings) -> psycopg.Connection:
    """Connect to the primary as the admin user. Pass the connection to the class `Primary`."""
    return sources.connect_to_server(settings.admin_conninfo, settings.database)
