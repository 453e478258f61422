create or replace function core.disk_forecast(p_counter text, p_free numeric)
returns table (per_day numeric, days_left numeric)
language plpgsql stable parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    -- Positions grow only until the first of them expire. Their share of the database's growth also drives the
    -- replicas and backups on a disk.
    v_passing_share constant numeric := least(1, greatest(
        0, core.daily_growth('bytes of positions') / nullif(core.daily_growth('bytes of the database'), 0)
    ));
    v_passing_days constant numeric := greatest(0, (
        select extract(epoch from t.installed_at + r.kept_for - now()) / 86400
        from core.self_test as t
        cross join ops.retentions as r
        where r.name = 'positions' and not r.waits_for_choice
    ));
    v_lasting_share constant numeric := case when v_passing_days > 0 then 1 - v_passing_share else 1 end;
begin
    per_day := core.daily_growth(p_counter);
    if per_day > 0 then
        days_left := case
            when p_free <= per_day * v_passing_days then p_free / per_day
            else v_passing_days + (p_free - per_day * v_passing_days) / nullif(per_day * v_lasting_share, 0)
        end;
        return next;
    end if;
end
$$;

comment on function core.disk_forecast(text, numeric) is
'Returns by how many bytes a disk grows a day, and when it will be full. Returns no row unless it is known to grow.';
