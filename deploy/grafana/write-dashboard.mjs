/**
 * Writes windrose.json, the dashboard for Grafana, beside this file. It takes names and descriptions from the program's
 * own list of metrics, so no panel can show one that does not exist. Run `npm run build` before.
 */
import { writeFileSync } from 'node:fs'
import { METRICS } from '../../packages/server/dist/metrics/collect-metrics.js'

const HELP = new Map(METRICS.map(({ name, help }) => [name, help]))

/** Rows of panels: title, unit, what to show, and the legend. `sum(rate(...))` is over the interval of the graph. */
const ROWS = {
  Overview: [
    ['Problems', 'short', 'sum by (kind) (windrose_problems) > 0', '{{kind}}'],
    ['Ready servers', 'short', 'sum(windrose_ready)', 'ready'],
    [
      'Endpoints by verdict',
      'short',
      'max by (service, verdict) (windrose_service_endpoints) > 0',
      '{{service}} {{verdict}}',
    ],
    ['Overrides', 'short', 'max by (action) (windrose_overrides)', '{{action}}'],
  ],
  Answers: [
    ['Queries', 'reqps', 'sum by (instance) (rate(windrose_dns_queries_total[$__rate_interval]))', '{{instance}}'],
    ['Responses', 'reqps', 'sum by (rcode) (rate(windrose_dns_responses_total[$__rate_interval]))', '{{rcode}}'],
    [
      'Answers by site',
      'reqps',
      'sum by (service, site) (rate(windrose_steered_answers_total[$__rate_interval]))',
      '{{service}} {{site}}',
    ],
    [
      'Dropped queries',
      'reqps',
      'sum by (instance) (rate(windrose_udp_kernel_drops_total[$__rate_interval]))',
      '{{instance}}',
    ],
  ],
  Traffic: [
    [
      'Queries by zone',
      'reqps',
      'topk(10, sum by (zone) (rate(windrose_dns_zone_queries_total[$__rate_interval])))',
      '{{zone}}',
    ],
    [
      'Queries by service',
      'reqps',
      'topk(10, sum by (service) (rate(windrose_dns_service_queries_total[$__rate_interval])))',
      '{{service}}',
    ],
    ['Queries by type', 'reqps', 'sum by (type) (rate(windrose_dns_type_queries_total[$__rate_interval]))', '{{type}}'],
    [
      'Response time, p99',
      's',
      'histogram_quantile(0.99, sum by (instance, le) (rate(windrose_dns_answer_duration_seconds_bucket[$__rate_interval])))',
      '{{instance}}',
    ],
  ],
  'Health and capacity': [
    [
      'Health state changes',
      'short',
      'sum by (instance) (increase(windrose_transitions_total[$__rate_interval]))',
      '{{instance}}',
    ],
    ['Reachable stores', 'short', 'min by (store) (windrose_store_up)', '{{store}}'],
    [
      'Failed probes',
      'reqps',
      'sum by (check) (rate(windrose_agent_probes_total{outcome!="success"}[$__rate_interval]))',
      '{{check}}',
    ],
    [
      'Site load',
      'percentunit',
      'max by (site, unit) (windrose_site_load / windrose_site_capacity)',
      '{{site}} {{unit}}',
    ],
  ],
  Servers: [
    ['CPU', 'percentunit', 'rate(process_cpu_seconds_total{job=~".*windrose.*"}[$__rate_interval])', '{{instance}}'],
    ['Memory', 'bytes', 'process_resident_memory_bytes{job=~".*windrose.*"}', '{{instance}}'],
    ['Event loop lag', 's', 'windrose_event_loop_lag_seconds', '{{instance}} {{thread}}'],
    ['Geo database age', 's', 'time() - windrose_geo_database_build_timestamp_seconds', '{{instance}} {{type}}'],
  ],
}

const WIDTH = 6
const HEIGHT = 8

const dashboard = {
  uid: 'windrose',
  title: 'windrose',
  tags: ['dns'],
  schemaVersion: 39,
  editable: true,
  refresh: '30s',
  time: { from: 'now-6h', to: 'now' },
  templating: { list: [{ name: 'source', label: 'Data source', type: 'datasource', query: 'prometheus' }] },
  panels: Object.entries(ROWS).flatMap(([title, panels], row) => {
    const top = row * (HEIGHT + 1)
    return [
      { id: row * 10 + 1, type: 'row', title, collapsed: false, panels: [], gridPos: { x: 0, y: top, w: 24, h: 1 } },
      ...panels.map((panel, i) =>
        composePanel(panel, row * 10 + 2 + i, { x: i * WIDTH, y: top + 1, w: WIDTH, h: HEIGHT }),
      ),
    ]
  }),
}

function composePanel([title, unit, expr, legendFormat], id, gridPos) {
  const datasource = { type: 'prometheus', uid: '$' + '{source}' }
  return {
    id,
    type: 'timeseries',
    title,
    description: describe(expr),
    datasource,
    gridPos,
    fieldConfig: { defaults: { unit, min: 0 }, overrides: [] },
    targets: [{ refId: 'A', datasource, expr, legendFormat }],
  }
}

/** The help of the metrics in an expression. Ends the script where there is no such metric. */
function describe(expr) {
  const names = [...new Set(expr.replaceAll('_bucket', '').match(/\b(windrose|process)_\w+/g))]
  const unknown = names.filter((name) => !HELP.has(name))
  if (unknown.length > 0) throw new Error(`no such metric: ${unknown.join(', ')}`)
  return names.map((name) => HELP.get(name)).join(' ')
}

writeFileSync(new URL('./windrose.json', import.meta.url), `${JSON.stringify(dashboard, undefined, 2)}\n`)
