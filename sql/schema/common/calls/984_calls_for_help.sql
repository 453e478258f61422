-- The calls for help by link. tests/contract/test_entrances.py sends every call for help odd text and odd URLs.
-- This file runs late, because the other files must have listed their endpoints.
update core.endpoints as e set help_arguments = h.arguments::jsonb
from (values ('check_in_by_link', '{"answer": "help"}'), ('resume_by_link', '{}')) as h (endpoint, arguments)
where e.endpoint = h.endpoint;
