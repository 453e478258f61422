# Alerting rules. Route severity="page" to somebody's phone; "ticket" can wait for the day.
# `promtool test rules *_test.yml` tests them. See docs/reference/metrics.md.
groups:
  - name: saferoute-help
    interval: 15s
    rules:
      # `unless` catches a series that is new, because increase() needs two samples.
      - alert: SafeRouteCallForHelpFailed
        expr: |
          sum(
            increase(saferoute_request_duration_seconds_count{function="raise_sos", status="5xx"}[5m]) > 0
            or increase(saferoute_sos_database_errors_total[5m]) > 0
            or (
              saferoute_request_duration_seconds_count{function="raise_sos", status="5xx"} > 0
              unless saferoute_request_duration_seconds_count{function="raise_sos", status="5xx"} offset 5m
            )
          )
        labels: {severity: page}
        annotations:
          summary: A call for help failed. Search the API's log for raise_sos.
      - alert: SafeRouteAlertReachedNobody
        expr: max(saferoute_alerts_unreached) > 0
        labels: {severity: page}
        annotations:
          summary: An alert has reached no contact. Run `saferoute alerts dead-letters`.
      # One or two alerts may only mean that phones are off.
      - alert: SafeRouteReceiptsOverdue
        expr: max(saferoute_alerts_unconfirmed) >= 3
        labels: {severity: page}
        annotations:
          summary: The SMS of alerts may be waiting at the provider. Check its rate in ops.senders.
      - alert: SafeRouteDeliveriesLate
        expr: max(saferoute_deliveries_oldest_seconds) > 15
        labels: {severity: page}
        annotations:
          summary: Messages about alerts are waiting. Run `python -m worker check`.
      # The sweep that notices overdue walks goes through this queue every two seconds.
      - alert: SafeRouteAlarmQueueStuck
        expr: max(saferoute_queue_oldest_seconds{queue="alarm"}) > 15
        for: 30s
        labels: {severity: page}
        annotations:
          summary: No worker takes alarms, so walks are not watched. Start the worker `alarm`.
      # A sweep that fails, or that skips locked rows, leaves the queue empty.
      - alert: SafeRouteWorkOverdue
        expr: max by (work) (saferoute_overdue_seconds) > 30
        for: 15s
        labels: {severity: page}
        annotations:
          summary: "The workers miss the deadlines of {{ $labels.work }}, so alarms are late. Run `saferoute check`."
      - alert: SafeRouteWorkersDown
        expr: absent(saferoute_worker_database_up == 1)
        for: 1m
        labels: {severity: page}
        annotations:
          summary: The worker `beat` is down or cannot reach the primary, so walks are not watched.
      # A test runs every two minutes, and a failed one is repeated after a minute.
      - alert: SafeRouteSelfTestFailing
        expr: min(saferoute_self_test_age_seconds) > 300
        labels: {severity: page}
        annotations:
          summary: The platform's own test alarm has not arrived for five minutes. Run `saferoute check`.
      - alert: SafeRouteSelfTestSlow
        expr: max(saferoute_self_test_duration_seconds) > 5
        for: 10m
        labels: {severity: ticket}
        annotations:
          summary: The test alarm takes more than five seconds to arrive. Check the load of the machine.

  - name: saferoute-serving
    interval: 15s
    rules:
      - alert: SafeRouteApiDown
        expr: absent(saferoute_sign_in_possible)
        for: 1m
        labels: {severity: page}
        annotations:
          summary: No API process answers, so nobody can call for help.
      - alert: SafeRouteLiveDown
        expr: max(up{job="saferoute-live"}) == 0
        for: 1m
        labels: {severity: page}
        annotations:
          summary: No live gateway answers, so contacts cannot follow walks.
      - alert: SafeRoutePublicAddressDown
        expr: probe_success{job="saferoute-public"} == 0
        for: 1m
        labels: {severity: page}
        annotations:
          summary: The public address does not answer. Check DNS, the certificate and nginx.
      - alert: SafeRouteNoPrimary
        expr: max by (instance) (saferoute_server_state{state="primary"}) == 0
        for: 1m
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.instance }} reaches no primary, so it cannot take calls for help."
      - alert: SafeRouteSignInImpossible
        expr: saferoute_sign_in_possible == 0
        for: 1m
        labels: {severity: page}
        annotations:
          summary: "Nobody can sign in at {{ $labels.instance }}. Its /ready says why."
      - alert: SafeRouteCallsFailing
        expr: sum(rate(saferoute_request_duration_seconds_count{status="5xx"}[5m])) > 0.1
        for: 1m
        labels: {severity: page}
        annotations:
          summary: More than six calls a minute fail. See the API's log.
      - alert: SafeRouteConnectionsExhausted
        expr: max by (instance) (saferoute_pool_waiting_calls) > 0
        for: 1m
        labels: {severity: page}
        annotations:
          summary: "Calls wait for database connections at {{ $labels.instance }}."

  # The beat process runs `saferoute check` every two minutes, so `for: 3m` takes two runs in a row.
  - name: saferoute-check
    interval: 15s
    rules:
      - alert: SafeRouteRedisFull
        expr: saferoute_check_state{subject="Redis memory"} == 2
        labels: {severity: page}
        annotations:
          summary: Redis is full, which stops every sign-in. Raise its limit.
      - alert: SafeRouteRedisFilling
        expr: saferoute_check_state{subject="Redis memory"} == 1
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: Redis is 70 % full, or a node does not answer. Run `saferoute check`.
      - alert: SafeRouteDiskFull
        expr: saferoute_check_state{subject="disks"} == 2
        labels: {severity: page}
        annotations:
          summary: A disk is 90 % full. See docs/how-to/troubleshoot.md#the-disk-is-nearly-full.
      - alert: SafeRouteDiskFilling
        expr: saferoute_check_state{subject="disks"} == 1
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: A disk is 80 % full. See docs/how-to/troubleshoot.md#the-disk-is-nearly-full.
      - alert: SafeRouteProviderFailing
        expr: max by (subject) (saferoute_check_state{subject=~"SMS|calls|e-mail|push|app push|ntfy|Telegram|providers file"}) == 2
        for: 3m
        labels: {severity: page}
        annotations:
          summary: "The provider of {{ $labels.subject }} cannot be used. Run `saferoute check`."
      - alert: SafeRouteMessagesFailing
        expr: saferoute_check_state{subject="messages"} == 2
        labels: {severity: ticket}
        annotations:
          summary: A channel's latest messages have all failed. Run `saferoute check`.
      - alert: SafeRouteBackupsFailing
        expr: saferoute_check_state{subject="backups"} == 2
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: Backups fail, stay on this machine, or have no room. Run `saferoute check`.
      - alert: SafeRouteUnknownSetting
        expr: saferoute_check_state{subject="settings"} > 0
        labels: {severity: ticket}
        annotations:
          summary: A setting is misspelt and ignored. `saferoute check` names it.
      # The probe allows two days for certbot, which renews at 30.
      - alert: SafeRouteCertificateExpiring
        expr: |
          max(saferoute_check_state{subject="certificate"}) > 0
          or min(saferoute_tls_expiry_timestamp_seconds) - time() < 30 * 86400
          or min(probe_ssl_earliest_cert_expiry{job="saferoute-public"}) - time() < 28 * 86400
        labels: {severity: ticket}
        annotations:
          summary: A certificate expires within a month. Run `saferoute check`, and see docs/how-to/watch-the-alarm.md#certificates.
      - alert: SafeRouteCounterRunningOut
        expr: max by (subject) (saferoute_check_state{subject=~"transaction ids|sequences"}) > 0
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: "PostgreSQL's {{ $labels.subject }} may run out, and writes then fail. Run `saferoute check`."
      - alert: SafeRouteVacuumHeldBack
        expr: max by (holder) (saferoute_vacuum_held_transactions)
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: "The {{ $labels.holder }} holds back vacuum. `saferoute check` says what to do."
      - alert: SafeRouteCheckFindsProblem
        expr: |
          max by (subject) (saferoute_check_state{
            subject!~"SMS|calls|e-mail|push|app push|ntfy|Telegram|providers file",
            subject!~"Redis memory|disks|messages|backups|settings|certificate|transaction ids|sequences|self-test|vacuum"
          }) == 2
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: "`saferoute check` reports a problem with: {{ $labels.subject }}."
      - alert: SafeRouteCheckNotRunning
        expr: saferoute_check_age_seconds > 600
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: "`saferoute check` gives no results at {{ $labels.instance }}. Run it there to see why."

  # These are silent unless the jobs of cluster.yml exist.
  - name: saferoute-cluster
    interval: 15s
    rules:
      - alert: SafeRoutePatroniHasNoLeader
        expr: count(up{job="saferoute-patroni"}) unless sum(patroni_primary{job="saferoute-patroni"}) == 1
        for: 1m
        labels: {severity: page}
        annotations:
          summary: Patroni does not report exactly one primary. Run `saferoute replicas status`.
      - alert: SafeRouteStandbyNotStreaming
        expr: |
          patroni_postgres_streaming{job="saferoute-patroni"} + patroni_primary{job="saferoute-patroni"} == 0
          or up{job="saferoute-patroni"} == 0
        for: 5m
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.instance }} does not follow the primary, so it cannot take over."
      - alert: SafeRouteEtcdHasNoLeader
        expr: count(up{job="saferoute-etcd"}) unless max(etcd_server_has_leader{job="saferoute-etcd"}) == 1
        for: 1m
        labels: {severity: page}
        annotations:
          summary: etcd has no leader, so no failover is possible.
      - alert: SafeRouteEtcdDiskSlow
        expr: histogram_quantile(0.99, rate(etcd_disk_wal_fsync_duration_seconds_bucket{job="saferoute-etcd"}[5m])) > 0.01
        for: 15m
        labels: {severity: ticket}
        annotations:
          summary: "The disk of etcd at {{ $labels.instance }} needs more than 10 ms to flush."

  - name: saferoute-by-day
    interval: 1m
    rules:
      - alert: SafeRouteProcessDown
        expr: up{job=~"saferoute.*"} == 0
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.job }} at {{ $labels.instance }} does not answer."
      - alert: SafeRouteDeadLetters
        expr: max(saferoute_dead_letters) > 0
        labels: {severity: ticket}
        annotations:
          summary: Messages about alerts were given up. See docs/how-to/look-after-alerts.md#dead-letters-messages-that-were-given-up.
      - alert: SafeRouteCodesLate
        expr: max(saferoute_messages_oldest_seconds) > 60
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: Sign-up codes and invitations are waiting. Check the worker `default` and the providers.
      - alert: SafeRouteStandbyBehind
        expr: max by (server) (saferoute_server_reads) == 0
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.server }} is too far behind to serve reads."
      - alert: SafeRouteEngineDown
        expr: saferoute_route_engine_up == 0
        for: 10m
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.instance }} has no route engine, so PostgreSQL searches, more slowly."
      - alert: SafeRouteCityNotLoaded
        expr: saferoute_routing_failed_networks > 0
        for: 10m
        labels: {severity: ticket}
        annotations:
          summary: "The route engine at {{ $labels.instance }} cannot load a city. Its log says which."
      - alert: SafeRouteLiveUnheard
        expr: saferoute_live_unheard_topics > 0
        for: 1m
        labels: {severity: ticket}
        annotations:
          summary: Redis is silent. Alerts reach apps up to 2 s late, and positions not at all.
      - alert: SafeRouteLiveReadsFailing
        expr: sum by (instance) (rate(saferoute_live_readings_total{reason="failed"}[5m])) > 0
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: "The live gateway {{ $labels.instance }} cannot read from the database."
      - alert: SafeRouteWatchersTooSlow
        expr: sum(rate(saferoute_live_closed_total{code="1013"}[5m])) > 1
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: Watchers are disconnected because they or the network are too slow.
      - alert: SafeRouteModelBudgetNearlySpent
        expr: max by (feature, period) (saferoute_ai_spent_dollars / (saferoute_ai_budget_dollars > 0)) > 0.8
        labels: {severity: ticket}
        annotations:
          summary: Models have used 80 % of a budget. See docs/how-to/look-after-spending.md.
