create or replace view core.risk_test_results as
select
    t.city_id,
    case t.verdict
        when 'too few crimes' then 'There are too few violent crimes on different days to test the risk map.'
        else format(
            'By the crimes before %s, the riskiest tenth of streets had %s %% of the next %s days'' violence.%s',
            to_char(lower(t.held_back), 'YYYY-MM-DD'), round(100 * t.top_tenth_share), upper(t.held_back) - lower(t.held_back),
            case t.verdict
                when 'chance' then ' The map did not clearly beat chance, so walks claim no advantage in crime.'
            end
        )
    end as summary
from core.risk_tests as t;
comment on view core.risk_test_results is 'The rows of core.risk_tests in plain words.';
grant select on core.risk_test_results to saferoute_api;
