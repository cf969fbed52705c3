# Recording rules that keep the names of renamed metrics, for alerts and dashboards that were written against the first
# release of windrose. See docs/how-to/upgrade-from-older-releases.md.
groups:
  - name: windrose-earlier
    rules:
      # Unlike before, overrides count, and an endpoint whose verdict is unknown has no series.
      - record: windrose_endpoint_verdict
        labels: { verdict: up }
        expr: windrose_endpoint_up
      - record: windrose_endpoint_verdict
        labels: { verdict: down }
        expr: 1 - windrose_endpoint_up
      - record: windrose_endpoint_drained
        expr: max without (action) (windrose_endpoint_override{action="drain"}) or 0 * windrose_endpoint_up
      - record: windrose_endpoint_forced
        expr: max without (action) (windrose_endpoint_override{action!="drain"}) or 0 * windrose_endpoint_up

      - record: windrose_agents
        labels: { state: alive }
        expr: sum without (kind, state) (windrose_witnesses{kind="agent", state="voting"})
      - record: windrose_agents
        labels: { state: isolated }
        expr: sum without (kind, state) (windrose_witnesses{kind="agent", state="cut off"})
      - record: windrose_agents
        labels: { state: gone }
        expr: sum without (kind, state) (windrose_witnesses{kind="agent", state="silent"})
      - record: windrose_agent_isolated
        expr: windrose_agent_cut_off
      # Without the label "agent".
      - record: windrose_store_refused_total
        expr: windrose_store_entries_refused_total

      # One series for all servers of a scrape job. Before, each server had this sum.
      - record: windrose_load_answers_per_second
        expr: sum without (instance) (rate(windrose_steered_answers_total[5m]))
      # In the unit of the site's capacity, which is answers per second unless the configuration names another.
      - record: windrose_capacity_load
        expr: max without (unit) (windrose_site_load)
      # The whole capacity. Before, it was multiplied by "target".
      - record: windrose_capacity_room
        expr: max without (unit) (windrose_site_capacity)
      - record: windrose_capacity_excess
        expr: max without (unit) (windrose_site_excess)
