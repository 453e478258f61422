# Run with `promtool test rules rules_test.yml`. A sample is 15 s: `0x39` lasts until minute 10.
rule_files: [rules.yml]
evaluation_interval: 15s

tests:
  - name: a healthy platform fires nothing, whatever failed long ago
    interval: 15s
    input_series:
      - series: 'saferoute_concern{state="green"}'
        values: 1x80
      - series: 'saferoute_sign_in_possible'
        values: 1x80
      - series: 'saferoute_request_duration_seconds_count{function="raise_sos", status="5xx", instance="a"}'
        values: 0 3x80
      - series: 'saferoute_server_state{state="primary", instance="a"}'
        values: 1x80
      - series: 'up{job="saferoute-live"}'
        values: 1x80
    promql_expr_test:
      - expr: 'count by (alertname) (ALERTS{alertstate="firing"})'
        eval_time: 15m
        exp_samples: []

  - name: one failed call for help pages within two minutes
    interval: 15s
    input_series:
      - series: 'saferoute_concern{state="green"}'
        values: 1x80
      - series: 'saferoute_sign_in_possible'
        values: 1x80
      - series: 'saferoute_request_duration_seconds_count{function="raise_sos", status="5xx", instance="a"}'
        values: 0x39 1x40
    promql_expr_test:
      - expr: 'count by (alertname) (ALERTS{alertstate="firing", severity="page"})'
        eval_time: 9m45s
        exp_samples: []
      - expr: 'count by (alertname) (ALERTS{alertstate="firing", severity="page"})'
        eval_time: 10m30s
        exp_samples:
          - {labels: '{alertname="SafeRouteCallForHelpFailed"}', value: 1}
      - expr: 'count by (alertname) (ALERTS{alertstate="firing", severity="page"})'
        eval_time: 12m
        exp_samples:
          - {labels: '{alertname="SafeRouteCallForHelpFailed"}', value: 1}
      - expr: 'count by (alertname) (ALERTS{alertstate="firing", severity="page"})'
        eval_time: 16m
        exp_samples: []

  - name: so does the first one of a series that did not exist
    interval: 15s
    input_series:
      - series: 'saferoute_concern{state="green"}'
        values: 1x80
      - series: 'saferoute_sign_in_possible'
        values: 1x80
      - series: 'saferoute_request_duration_seconds_count{function="raise_sos", status="5xx", instance="a"}'
        values: _x40 1x40
    promql_expr_test:
      - expr: 'count by (alertname) (ALERTS{alertstate="firing", severity="page"})'
        eval_time: 9m45s
        exp_samples: []
      - expr: 'count by (alertname) (ALERTS{alertstate="firing", severity="page"})'
        eval_time: 10m30s
        exp_samples:
          - {labels: '{alertname="SafeRouteCallForHelpFailed"}', value: 1}
      - expr: 'count by (alertname) (ALERTS{alertstate="firing", severity="page"})'
        eval_time: 12m
        exp_samples:
          - {labels: '{alertname="SafeRouteCallForHelpFailed"}', value: 1}
      - expr: 'count by (alertname) (ALERTS{alertstate="firing", severity="page"})'
        eval_time: 16m
        exp_samples: []

  - name: so does one after a restart has reset the counter
    interval: 15s
    input_series:
      - series: 'saferoute_concern{state="green"}'
        values: 1x80
      - series: 'saferoute_sign_in_possible'
        values: 1x80
      - series: 'saferoute_request_duration_seconds_count{function="raise_sos", status="5xx", instance="a"}'
        values: 1x35 0x3 1x40
    promql_expr_test:
      - expr: 'count by (alertname) (ALERTS{alertstate="firing", severity="page"})'
        eval_time: 9m45s
        exp_samples: []
      - expr: 'count by (alertname) (ALERTS{alertstate="firing", severity="page"})'
        eval_time: 12m
        exp_samples:
          - {labels: '{alertname="SafeRouteCallForHelpFailed"}', value: 1}

  - name: so does one that PostgreSQL refused with a status of 4xx
    interval: 15s
    input_series:
      - series: 'saferoute_sos_database_errors_total'
        values: 0x39 1x40
    promql_expr_test:
      - expr: 'count by (alertname) (ALERTS{alertstate="firing", alertname=~".*Help.*"})'
        eval_time: 10m30s
        exp_samples:
          - {labels: '{alertname="SafeRouteCallForHelpFailed"}', value: 1}

  - name: five failures a minute at each of three processes page
    interval: 15s
    input_series:
      - series: 'saferoute_concern{state="green"}'
        values: 1x80
      - series: 'saferoute_sign_in_possible'
        values: 1x80
      - series: 'saferoute_request_duration_seconds_count{function="raise_sos", status="5xx", instance="a"}'
        values: 0+1.25x80
      - series: 'saferoute_request_duration_seconds_count{function="raise_sos", status="5xx", instance="b"}'
        values: 0+1.25x80
      - series: 'saferoute_request_duration_seconds_count{function="raise_sos", status="5xx", instance="c"}'
        values: 0+1.25x80
    promql_expr_test:
      - expr: 'count by (alertname) (ALERTS{alertstate="firing", severity="page"})'
        eval_time: 10m
        exp_samples:
          - {labels: '{alertname="SafeRouteCallForHelpFailed"}', value: 1}
          - {labels: '{alertname="SafeRouteCallsFailing"}', value: 1}

  - name: silence pages
    interval: 15s
    input_series:
      - series: 'up{job="saferoute-api"}'
        values: 0x80
      - series: 'up{job="saferoute-live"}'
        values: 0x80
    promql_expr_test:
      - expr: 'count by (alertname) (ALERTS{alertstate="firing", severity="page"})'
        eval_time: 2m
        exp_samples:
          - {labels: '{alertname="SafeRouteApiDown"}', value: 1}
          - {labels: '{alertname="SafeRouteNoVerdict"}', value: 1}

  - name: a failover does not page, but a lost primary does
    interval: 15s
    input_series:
      - series: 'saferoute_concern{state="green"}'
        values: 1x3 stale 1x33 stale
      - series: 'saferoute_sign_in_possible'
        values: 1x3 0x1 1x33 0x40
      - series: 'saferoute_server_state{state="primary", instance="a"}'
        values: 1x3 0x1 1x33 0x40
    promql_expr_test:
      - expr: 'count by (alertname) (ALERTS{alertstate="firing", severity="page"})'
        eval_time: 1m15s
        exp_samples: []
      - expr: 'count by (alertname) (ALERTS{alertstate="firing", severity="page"})'
        eval_time: 12m
        exp_samples:
          - {labels: '{alertname="SafeRouteNoPrimary"}', value: 1}
          - {labels: '{alertname="SafeRouteSignInImpossible"}', value: 1}
          - {labels: '{alertname="SafeRouteNoVerdict"}', value: 1}

  - name: a cluster in which no Patroni and no etcd answers pages
    interval: 15s
    input_series:
      - series: 'saferoute_concern{state="green"}'
        values: 1x80
      - series: 'saferoute_sign_in_possible'
        values: 1x80
      - series: 'up{job="saferoute-patroni", instance="a"}'
        values: 0x80
      - series: 'up{job="saferoute-etcd", instance="a"}'
        values: 0x80
    promql_expr_test:
      - expr: 'count by (alertname) (ALERTS{alertstate="firing", severity="page"})'
        eval_time: 2m
        exp_samples:
          - {labels: '{alertname="SafeRoutePatroniHasNoLeader"}', value: 1}
          - {labels: '{alertname="SafeRouteEtcdHasNoLeader"}', value: 1}
