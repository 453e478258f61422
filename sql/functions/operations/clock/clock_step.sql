create or replace function ops.clock_step() returns text
language sql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
select
    nullif(concat_ws(
        ' ',
        case
            when c.read_at > clock_timestamp() + interval '5 seconds'
                then format(
                    'The database''s clock was set back by %s. Timers wait until a worker notices that.',
                    core.format_duration(c.read_at - clock_timestamp())
                )
            when c.stepped_by < '0' and c.stepped_at > now() - interval '12 hours'
                then format(
                    'The database''s clock was set back by %s at %s UTC. Running timers have kept their length.',
                    core.format_duration(c.stepped_by), to_char(c.stepped_at at time zone 'UTC', 'YYYY-MM-DD HH24:MI')
                )
        end,
        case
            when ops.clock_leap() > '0'
                then format(
                    'The database''s clock has leapt ahead by %s, or the workers were off for that long. Check the '
                    'date. For twelve hours, no data, backup or alert expires because of this.',
                    core.format_duration(ops.clock_leap())
                )
        end
    ), '')
from core.clock as c
$$;

comment on function ops.clock_step() is
'Describes a step of the primary''s clock in the last twelve hours, or returns null if there was none.';
grant execute on function ops.clock_step() to operator;
