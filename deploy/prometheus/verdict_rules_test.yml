# Tests the rules that pass on the database's verdict. A sample is 15 s.
rule_files: [rules.yml]
evaluation_interval: 15s

tests:
  - name: an urgent red concern pages within half a minute, and the others wait for the day
    interval: 15s
    input_series:
      - {series: 'saferoute_sign_in_possible', values: 1x80}
      - {series: 'saferoute_concern{concern="programs", state="red", urgent="true"}', values: 1x80}
      - {series: 'saferoute_concern{concern="vacuum", state="red", urgent="false"}', values: 1x80}
      - {series: 'saferoute_concern{concern="disks", state="yellow", urgent="true"}', values: 1x80}
      - {series: 'saferoute_concern{concern="redis", state="unknown", urgent="true"}', values: 1x80}
      - {series: 'saferoute_concern{concern="backups", state="unknown", urgent="false"}', values: 1x80}
      - {series: 'saferoute_concern{concern="workers", state="green", urgent="true"}', values: 1x80}
      - {series: 'saferoute_routing_failed_networks', values: 1x80}
    promql_expr_test:
      - expr: 'count by (concern, severity) (ALERTS{alertstate="firing"})'
        eval_time: 30s
        exp_samples:
          - {labels: '{concern="programs", severity="page"}', value: 1}
      - expr: 'count by (concern, severity) (ALERTS{alertstate="firing"})'
        eval_time: 16m
        exp_samples:
          - {labels: '{concern="programs", severity="page"}', value: 1}
          - {labels: '{concern="vacuum", severity="ticket"}', value: 1}
          - {labels: '{concern="disks", severity="ticket"}', value: 1}
          - {labels: '{concern="redis", severity="ticket"}', value: 1}
          - {labels: '{severity="ticket"}', value: 1}

  - name: an expired certificate fails the probe, which pages
    interval: 15s
    input_series:
      - {series: 'saferoute_sign_in_possible', values: 1x80}
      - {series: 'saferoute_concern{state="green"}', values: 1x80}
      - {series: 'probe_success{job="saferoute-public"}', values: 0x80}
    promql_expr_test:
      - expr: 'count by (alertname, severity) (ALERTS{alertstate="firing"})'
        eval_time: 2m
        exp_samples:
          - {labels: '{alertname="SafeRoutePublicAddressDown", severity="page"}', value: 1}
