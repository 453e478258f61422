# Tests of the rules on `saferoute check`, the certificate and the self-test. A sample is 15 s.
rule_files: [rules.yml]
evaluation_interval: 15s

tests:
  - name: a channel that is off, one failed login and 60 days of a certificate fire nothing
    interval: 15s
    input_series:
      - {series: saferoute_worker_database_up, values: 1x80}
      - {series: saferoute_sign_in_possible, values: 1x80}
      - {series: 'saferoute_check_state{subject="SMS"}', values: 1x80}
      - {series: 'saferoute_check_state{subject="e-mail"}', values: 0x23 2x7 0x48}
      - {series: 'saferoute_check_state{subject="messages"}', values: 1x80}
      - {series: 'saferoute_check_state{subject="backups"}', values: 1x80}
      - {series: 'saferoute_check_state{subject="disks"}', values: 0x80}
      - {series: 'probe_ssl_earliest_cert_expiry{job="saferoute-public"}', values: 5184000x80}
      - {series: 'saferoute_check_age_seconds', values: 120x80}
    promql_expr_test:
      - expr: 'count by (alertname, severity) (ALERTS{alertstate="firing"})'
        eval_time: 8m
        exp_samples: []

  - name: warnings about room and settings are tickets
    interval: 15s
    input_series:
      - {series: saferoute_worker_database_up, values: 1x80}
      - {series: saferoute_sign_in_possible, values: 1x80}
      - {series: 'saferoute_check_state{subject="Redis memory"}', values: 1x80}
      - {series: 'saferoute_check_state{subject="disks"}', values: 1x80}
      - {series: 'saferoute_check_state{subject="settings"}', values: 1x80}
    promql_expr_test:
      - expr: 'count by (alertname, severity) (ALERTS{alertstate="firing"})'
        eval_time: 8m
        exp_samples:
          - {labels: '{alertname="SafeRouteRedisFilling", severity="ticket"}', value: 1}
          - {labels: '{alertname="SafeRouteDiskFilling", severity="ticket"}', value: 1}
          - {labels: '{alertname="SafeRouteUnknownSetting", severity="ticket"}', value: 1}

  - name: a full Redis, a full disk and a provider that stays unusable page
    interval: 15s
    input_series:
      - {series: saferoute_worker_database_up, values: 1x80}
      - {series: saferoute_sign_in_possible, values: 1x80}
      - {series: 'saferoute_check_state{subject="Redis memory"}', values: 2x80}
      - {series: 'saferoute_check_state{subject="disks"}', values: 2x80}
      - {series: 'saferoute_check_state{subject="e-mail"}', values: 2x80}
    promql_expr_test:
      - expr: 'count by (alertname, severity) (ALERTS{alertstate="firing"})'
        eval_time: 8m
        exp_samples:
          - {labels: '{alertname="SafeRouteRedisFull", severity="page"}', value: 1}
          - {labels: '{alertname="SafeRouteDiskFull", severity="page"}', value: 1}
          - {labels: '{alertname="SafeRouteProviderFailing", severity="page"}', value: 1}

  - name: every other problem is one ticket
    interval: 15s
    input_series:
      - {series: saferoute_worker_database_up, values: 1x80}
      - {series: saferoute_sign_in_possible, values: 1x80}
      - {series: 'saferoute_check_state{subject="messages"}', values: 2x80}
      - {series: 'saferoute_check_state{subject="backups"}', values: 2x80}
      - {series: 'saferoute_check_state{subject="certificate"}', values: 2x80}
      - {series: 'saferoute_check_state{subject="models"}', values: 2x80}
    promql_expr_test:
      - expr: 'count by (alertname, severity) (ALERTS{alertstate="firing"})'
        eval_time: 8m
        exp_samples:
          - {labels: '{alertname="SafeRouteMessagesFailing", severity="ticket"}', value: 1}
          - {labels: '{alertname="SafeRouteBackupsFailing", severity="ticket"}', value: 1}
          - {labels: '{alertname="SafeRouteCertificateExpiring", severity="ticket"}', value: 1}
          - {labels: '{alertname="SafeRouteCheckFindsProblem", severity="ticket"}', value: 1}

  - name: the probe alone notices a certificate with 27 days left
    interval: 15s
    input_series:
      - {series: saferoute_worker_database_up, values: 1x80}
      - {series: saferoute_sign_in_possible, values: 1x80}
      - {series: 'probe_ssl_earliest_cert_expiry{job="saferoute-public"}', values: 2332800x80}
    promql_expr_test:
      - expr: 'count by (alertname, severity) (ALERTS{alertstate="firing"})'
        eval_time: 8m
        exp_samples:
          - {labels: '{alertname="SafeRouteCertificateExpiring", severity="ticket"}', value: 1}

  - name: an expired certificate fails the probe, which pages
    interval: 15s
    input_series:
      - {series: saferoute_worker_database_up, values: 1x80}
      - {series: saferoute_sign_in_possible, values: 1x80}
      - {series: 'probe_success{job="saferoute-public"}', values: 0x80}
    promql_expr_test:
      - expr: 'count by (alertname, severity) (ALERTS{alertstate="firing"})'
        eval_time: 8m
        exp_samples:
          - {labels: '{alertname="SafeRoutePublicAddressDown", severity="page"}', value: 1}

  - name: a check that gives no results is a ticket
    interval: 15s
    input_series:
      - {series: saferoute_worker_database_up, values: 1x80}
      - {series: saferoute_sign_in_possible, values: 1x80}
      - {series: 'saferoute_check_age_seconds', values: 0+15x80}
    promql_expr_test:
      - expr: 'count by (alertname, severity) (ALERTS{alertstate="firing"})'
        eval_time: 16m
        exp_samples:
          - {labels: '{alertname="SafeRouteCheckNotRunning", severity="ticket"}', value: 1}

  - name: one failed self-test fires nothing
    interval: 15s
    input_series:
      - {series: saferoute_worker_database_up, values: 1x80}
      - {series: saferoute_sign_in_possible, values: 1x80}
      - {series: 'saferoute_self_test_age_seconds', values: 0+15x13 0+15x8}
      - {series: 'saferoute_self_test_duration_seconds', values: 0.2x80}
    promql_expr_test:
      - expr: 'count by (alertname, severity) (ALERTS{alertstate="firing"})'
        eval_time: 3m15s
        exp_samples: []

  - name: five minutes without a passed self-test page
    interval: 15s
    input_series:
      - {series: saferoute_worker_database_up, values: 1x80}
      - {series: saferoute_sign_in_possible, values: 1x80}
      - {series: 'saferoute_self_test_age_seconds', values: 0+15x80}
    promql_expr_test:
      - expr: 'count by (alertname, severity) (ALERTS{alertstate="firing"})'
        eval_time: 5m15s
        exp_samples:
          - {labels: '{alertname="SafeRouteSelfTestFailing", severity="page"}', value: 1}

  - name: self-tests that stay slow are a ticket
    interval: 15s
    input_series:
      - {series: saferoute_worker_database_up, values: 1x80}
      - {series: saferoute_sign_in_possible, values: 1x80}
      - {series: 'saferoute_self_test_age_seconds', values: 60x80}
      - {series: 'saferoute_self_test_duration_seconds', values: 8x80}
    promql_expr_test:
      - expr: 'count by (alertname, severity) (ALERTS{alertstate="firing"})'
        eval_time: 11m
        exp_samples:
          - {labels: '{alertname="SafeRouteSelfTestSlow", severity="ticket"}', value: 1}

  - name: what holds back vacuum for five more minutes is named
    interval: 15s
    input_series:
      - {series: 'saferoute_vacuum_held_transactions{holder="slot far"}', values: 100000+500x80}
      - {series: 'saferoute_vacuum_held_transactions{holder="process 7"}', values: 100000x8 stale}
    alert_rule_test:
      - alertname: SafeRouteVacuumHeldBack
        eval_time: 6m
        exp_alerts:
          - exp_labels: {severity: ticket, holder: slot far}
            exp_annotations:
              summary: The slot far holds back vacuum. `saferoute check` says what to do.

  - name: whatever runs out within a month is one ticket
    interval: 15s
    input_series:
      - {series: saferoute_worker_database_up, values: 1x80}
      - {series: saferoute_sign_in_possible, values: 1x80}
      - {series: 'saferoute_check_state{subject="certificate"}', values: 1x80}
      - {series: 'saferoute_check_state{subject="transaction ids"}', values: 1x80}
      - {series: 'saferoute_check_state{subject="sequences"}', values: 2x80}
    promql_expr_test:
      - expr: 'count by (alertname, severity) (ALERTS{alertstate="firing"})'
        eval_time: 12m
        exp_samples:
          - {labels: '{alertname="SafeRouteCertificateExpiring", severity="ticket"}', value: 1}
          - {labels: '{alertname="SafeRouteCounterRunningOut", severity="ticket"}', value: 2}

  - name: a loaded certificate with 29 days left and a city that is not loaded are tickets
    interval: 15s
    input_series:
      - {series: saferoute_worker_database_up, values: 1x80}
      - {series: saferoute_sign_in_possible, values: 1x80}
      - {series: 'saferoute_tls_expiry_timestamp_seconds{file="authority"}', values: 2505600x80}
      - {series: 'saferoute_routing_failed_networks', values: 1x80}
    promql_expr_test:
      - expr: 'count by (alertname, severity) (ALERTS{alertstate="firing"})'
        eval_time: 12m
        exp_samples:
          - {labels: '{alertname="SafeRouteCertificateExpiring", severity="ticket"}', value: 1}
          - {labels: '{alertname="SafeRouteCityNotLoaded", severity="ticket"}', value: 1}
