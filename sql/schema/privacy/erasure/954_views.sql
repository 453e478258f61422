create or replace view ops.erasures as
select
    e.erasure_id,
    e.began_at,
    e.finished_at,
    e.removed,
    e.archives,
    e.proof
from core.erasures as e;
comment on view ops.erasures is 'A record of each erasure of a user, without the user''s identity. An unfinished erasure must be run again.';
grant select on ops.erasures to operator;
