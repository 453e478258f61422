# Alerting rules. Route severity="page" to somebody's phone; "ticket" can wait for the day.
# `promtool test rules *_test.yml` tests them. See docs/reference/metrics.md.
groups:
  # The database judges, by the rows of ops.thresholds. These rules only pass its verdict on.
  - name: saferoute-verdict
    interval: 15s
    rules:
      - alert: SafeRouteUrgentConcern
        expr: max by (concern, title, manual) (saferoute_concern{state="red", urgent="true"})
        for: 15s
        labels: {severity: page}
        annotations:
          summary: "Red: {{ $labels.title }}. Run `saferoute check`, and see docs/{{ $labels.manual }}.md."
      - alert: SafeRouteConcern
        expr: |
          max by (concern, title, manual) (
            saferoute_concern{state="red", urgent="false"} or saferoute_concern{state="yellow"}
          )
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: "Look at: {{ $labels.title }}. Run `saferoute check`, and see docs/{{ $labels.manual }}.md."
      # Backups that a provider makes are always unknown. Our own turn yellow if nobody examines them.
      - alert: SafeRouteConcernUnknown
        expr: max by (concern, title) (saferoute_concern{state="unknown", concern!="backups"})
        for: 15m
        labels: {severity: ticket}
        annotations:
          summary: "Unknown: {{ $labels.title }}. Check that worker-beat runs on every host."
      - alert: SafeRouteNoVerdict
        expr: absent(saferoute_concern)
        for: 1m
        labels: {severity: page}
        annotations:
          summary: The worker `beat` is down or cannot reach the primary, so walks are not watched.

  # The remaining rules see what the database cannot: calls that fail before they reach it, and its own absence.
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

  - name: saferoute-serving
    interval: 15s
    rules:
      - alert: SafeRouteApiDown
        expr: absent(saferoute_sign_in_possible)
        for: 1m
        labels: {severity: page}
        annotations:
          summary: No API process answers, so nobody can call for help.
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
