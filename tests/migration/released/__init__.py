"""The database of every release migrates to what sql/ installs, keeps its rows and keeps working.

Each database is migrated only once, because that takes seconds. To test a new data migration, store
its input in `add_awkward_rows` and check the result in a test that uses `migrated`.
"""
