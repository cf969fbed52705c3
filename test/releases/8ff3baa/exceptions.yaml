# docs/how-to/upgrade-from-older-releases.md says what operators do about these.
- reason: The two releases give the same configuration different meanings, and that of b7b9a8c8 stands.
  facts:
    - "configuration: services.*.capacity: default *"
    - "configuration: services.*.missing_family: default *"
    - "configuration: health.ramp: default false"
    - "alone, GET /metrics: windrose_store_up"

- reason: Servers sign too now, and keys belong to VANTAGE/NAME. To ignore require_signed would accept unsigned reports.
  facts:
    - "no server, check signed.yaml: exit 0"
    - "no server, keys agent *: exit 0"
    - "no server, keys server *: exit 0"
    - "no server, store acl --agent probe-1: exit 0"
    - "*: store.signing*"

- reason: No server keeps the verdicts for the others, and agents have no lease and no log of reports.
  facts:
    - "*: store.keeper"
    - "*: store.refused"
    - "*: agents[].incarnation"
    - "*: agents[].since"
    - "*: windrose_keeper"
    - "*: windrose_keeper_disagreements_total"
    - "*: windrose_store_age_seconds"
    - "*: windrose_agent_incarnation"
    - "*: windrose_agent_lease_held"
    - "*: windrose_agent_publish_*"
    - "*: windrose_agent_reports_total"

- reason: A vantage has votes, but no verdicts or series of its own. A server's own prober is not an agent.
  facts:
    - "*: endpoints[].vantages*"
    - "*: windrose_round_trip_seconds"
    - "alone, *: agents[]*"

- reason: Full sites give up shares of their clients. Nothing places classes of clients, or estimates load.
  facts:
    - "*: sites[].load.perAnswer"
    - "*: sites[].load.placed*"
    - "*: windrose_capacity_placed_classes"
    - "*: windrose_capacity_unspilled"
    - "*: windrose_load_*"
    - "*: windrose_site_load_*"

- reason: A pool that waits for a manual failback is drained, and counts in windrose_overrides.
  facts:
    - "*: windrose_pool_held"
