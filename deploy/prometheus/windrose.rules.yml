# Alerts for servers and agents whose jobs have "windrose" in their names. Severities: page needs action now, ticket this
# week, info none. "windrose status" on the server has the details. For what to do, search docs/how-to/troubleshooting.md
# for the name of the alert.
groups:
  - name: windrose
    rules:
      # A dead process has no metrics. So its site is the vantage that it had last, and the other servers report the drain.
      - record: instance:windrose_at_drained_site
        expr: >-
          label_replace(last_over_time(windrose_server_info[7d]) or last_over_time(windrose_agent_info[7d]), "site", "$1", "vantage", "(.*)")
          and on (job, namespace, site) min by (job, namespace, site) (windrose_site_drained) == 1
      - alert: WindroseDown
        expr: up{job=~".*windrose.*"} == 0 unless on (job, instance) instance:windrose_at_drained_site
        for: 1m
        labels: { severity: page }
        annotations:
          summary: "{{ $labels.instance }} cannot be scraped: check that the process is running, and its log"
      - alert: WindroseDown
        expr: up{job=~".*windrose.*"} == 0 and on (job, instance) instance:windrose_at_drained_site
        for: 1m
        labels: { severity: ticket }
        annotations:
          summary: "{{ $labels.instance }} cannot be scraped, and its site is drained: start it before the drain ends"
      - alert: WindroseNotReady
        expr: windrose_ready == 0
        for: 5m
        labels: { severity: page }
        annotations: { summary: "{{ $labels.instance }} is not ready: see windrose status" }
      - alert: WindroseUsersAffected
        expr: windrose_problems{kind=~"service_unhealthy|answers_failing|name_servers_unreachable|zone_unresolvable"} > 0
        for: 1m
        labels: { severity: page }
        annotations:
          { summary: "Users are affected ({{ $labels.kind }} on {{ $labels.instance }}): see windrose status" }
      - alert: WindroseRequestsFailing
        expr: windrose_problems{kind="requests_failing"} > 0
        labels: { severity: page }
        annotations:
          { summary: "A high share of requests keeps failing, as estimated from probes: see windrose status" }
      - alert: WindroseCannotCheck
        expr: windrose_problems{kind="endpoints_unconfirmed"} > 0
        for: 1m
        labels: { severity: page }
        annotations: { summary: "Endpoints have no health data, so a failure would go unnoticed: see windrose status" }
      - alert: WindrosePoolsUnreliable
        expr: windrose_problems{kind="pool_unreliable"} > 0
        for: 1m
        labels: { severity: page }
        annotations: { summary: "Pools fail a steady share of their probes: see windrose status" }
      - alert: WindroseLastEndpoints
        expr: windrose_problems{kind=~"lapsed_endpoints_answered|dropped_endpoints_answered"} > 0
        labels: { severity: page }
        annotations:
          {
            summary: "Some clients have only endpoints that are no longer listed ({{ $labels.kind }}): see windrose status",
          }
      - alert: WindroseProblem
        expr: windrose_problems{kind!~"service_unhealthy|answers_failing|name_servers_unreachable|zone_unresolvable|endpoints_unconfirmed|pool_unreliable|requests_failing|lapsed_endpoints_answered|dropped_endpoints_answered"} > 0
        for: 10m
        labels: { severity: ticket }
        annotations: { summary: "{{ $labels.instance }} reports {{ $labels.kind }}: see windrose status" }
      - alert: WindroseNote
        expr: windrose_notes{kind=~"path_unreliable|tokens_differ|file_overruled"} > 0
        for: 1m
        labels: { severity: ticket }
        annotations: { summary: "{{ $labels.instance }} reports {{ $labels.kind }}: see windrose status" }
      - alert: WindroseSiteDown
        expr: windrose_site_down > 0
        for: 1m
        labels: { severity: page }
        annotations: { summary: "Pools at {{ $labels.site }} have failed: see windrose status {{ $labels.site }}" }
      - alert: WindroseEndpointDown
        expr: windrose_service_endpoints{verdict="down"} > 0
        for: 5m
        labels: { severity: ticket }
        annotations: { summary: "{{ $value }} endpoints of {{ $labels.service }} are down: see windrose status --down" }
      - alert: WindroseEndpointAvoided
        expr: windrose_service_endpoints{verdict="flapping"} > 0
        for: 15m
        labels: { severity: ticket }
        annotations:
          {
            summary: "{{ $value }} endpoints of {{ $labels.service }} are unreliable or keep failing: see windrose status",
          }
      - alert: WindroseEndpointFlapping
        expr: windrose_service_endpoints{verdict="flapping"} > 0
        labels: { severity: info }
        annotations: { summary: "{{ $value }} endpoints of {{ $labels.service }} are flapping" }
      - alert: WindroseDeployAbandoned
        expr: windrose_deploys_abandoned > 0
        labels: { severity: ticket }
        annotations: { summary: "{{ $value }} deploys have left their drains in force: see windrose status" }
      - alert: WindroseStoreDown
        expr: windrose_store_up == 0
        for: 1m
        labels: { severity: ticket }
        annotations:
          { summary: "{{ $labels.instance }} cannot reach {{ $labels.store }}: restore it before another store fails" }
      - alert: WindroseAgentCutOff
        expr: windrose_agent_cut_off == 1
        for: 1m
        labels: { severity: ticket }
        annotations: { summary: "{{ $labels.instance }} is cut off and does not vote: check its network" }
      - alert: WindroseAgentIdle
        expr: windrose_agent_info unless on (instance) windrose_agent_targets > 0
        for: 10m
        labels: { severity: ticket }
        annotations: { summary: "{{ $labels.instance }} has nothing to probe: compare --namespace and --store" }
      - alert: WindroseRestarted
        expr: changes(process_start_time_seconds{job=~".*windrose.*"}[15m]) > 0
        labels: { severity: info }
        annotations: { summary: "{{ $labels.instance }} has restarted" }
      - alert: WindroseReloadRefused
        expr: windrose_config_last_reload_successful == 0
        labels: { severity: ticket }
        annotations: { summary: "{{ $labels.instance }} failed to reload its configuration: see windrose status" }
      - alert: WindroseGeoDatabaseRefused
        expr: windrose_geo_last_reload_successful == 0
        labels: { severity: ticket }
        annotations: { summary: "{{ $labels.instance }} failed to reload a geo database: replace the file" }
      - alert: WindroseNotificationFailed
        expr: increase(windrose_notifications_total{result="failed"}[15m]) > 2
        labels: { severity: ticket }
        annotations: { summary: "{{ $labels.instance }} failed to send notifications: see its log" }
      - alert: WindroseQueriesMeetBug
        expr: rate(windrose_dns_exceptions_total[15m]) > 0
        labels: { severity: ticket }
        annotations:
          { summary: "{{ $labels.instance }} had an internal error while answering: report answer_failed from its log" }
      - alert: WindroseThreadsCrash
        expr: rate(windrose_thread_restarts_total[15m]) > 0
        labels: { severity: ticket }
        annotations:
          { summary: "Thread {{ $labels.thread }} of {{ $labels.instance }} crashed: report the packets in the log" }
      - alert: WindroseQueriesDropped
        expr: rate(windrose_udp_kernel_drops_total[5m]) > 0
        labels: { severity: ticket }
        annotations: { summary: "{{ $labels.instance }} is dropping queries: its receive buffers are full" }
      - alert: WindroseProbesSkipped
        expr: rate(windrose_agent_probes_skipped_total[5m]) > 0
        for: 10m
        labels: { severity: ticket }
        annotations: { summary: "{{ $labels.instance }} skips probes of {{ $labels.check }}: {{ $labels.reason }}" }
      - alert: WindroseWitnessesDisagree
        expr: windrose_witnesses_disagreeing > 0
        for: 10m
        labels: { severity: ticket }
        annotations: { summary: "Health checks from one vantage disagree with the majority: see windrose status" }
      - alert: WindroseEntryRefused
        expr: increase(windrose_store_entries_refused_total[10m]) > 0
        labels: { severity: ticket }
        annotations: { summary: "{{ $labels.instance }} rejected a store entry: its log names the key" }
      - alert: WindroseCredentialExpires
        expr: windrose_credentials_expiring > 0
        for: 10m
        labels: { severity: ticket }
        annotations: { summary: "A certificate or token of {{ $labels.instance }} needs renewal: see windrose status" }
      - alert: WindroseClockWrong
        expr: abs(windrose_time_seconds - timestamp(windrose_time_seconds)) > 30
        for: 5m
        labels: { severity: ticket }
        annotations: { summary: "The clock of {{ $labels.instance }} is off by {{ $value }} s" }
