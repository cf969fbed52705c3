import { spawnSync } from 'node:child_process'
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'

const ROOT = join(__dirname, '../../..')
const RULES = join(ROOT, 'deploy/prometheus/windrose-earlier.rules.yml')

const TODAY = {
  'windrose_endpoint_up{endpoint="a"}': '1x10',
  'windrose_endpoint_up{endpoint="b"}': '0x10',
  'windrose_endpoint_override{endpoint="a",action="drain"}': '1x10',
  'windrose_endpoint_override{endpoint="b",action="down"}': '1x10',
  'windrose_witnesses{kind="agent",vantage="fra",state="voting"}': '3x10',
  'windrose_witnesses{kind="agent",vantage="fra",state="cut off"}': '2x10',
  'windrose_witnesses{kind="agent",vantage="fra",state="silent"}': '1x10',
  'windrose_witnesses{kind="server",vantage="fra",state="voting"}': '7x10',
  windrose_agent_cut_off: '1x10',
  windrose_store_entries_refused_total: '4x10',
  'windrose_steered_answers_total{site="fra",instance="ns1"}': '0+60x10',
  'windrose_steered_answers_total{site="fra",instance="ns2"}': '0+120x10',
  'windrose_site_load{site="fra",unit="queries"}': '90x10',
  'windrose_site_capacity{site="fra",unit="queries"}': '100x10',
  'windrose_site_excess{site="fra",unit="queries"}': '10x10',
}

const EARLIER = {
  windrose_endpoint_verdict: {
    'endpoint="a",verdict="up"': 1,
    'endpoint="a",verdict="down"': 0,
    'endpoint="b",verdict="up"': 0,
    'endpoint="b",verdict="down"': 1,
  },
  windrose_endpoint_drained: { 'endpoint="a"': 1, 'endpoint="b"': 0 },
  windrose_endpoint_forced: { 'endpoint="a"': 0, 'endpoint="b"': 1 },
  windrose_agents: {
    'vantage="fra",state="alive"': 3,
    'vantage="fra",state="isolated"': 2,
    'vantage="fra",state="gone"': 1,
  },
  windrose_agent_isolated: { '': 1 },
  windrose_store_refused_total: { '': 4 },
  windrose_load_answers_per_second: { 'site="fra"': 3 },
  windrose_capacity_load: { 'site="fra"': 90 },
  windrose_capacity_room: { 'site="fra"': 100 },
  windrose_capacity_excess: { 'site="fra"': 10 },
}

test("Prometheus computes the former metrics from today's", () => {
  const folder = mkdtempSync(join(tmpdir(), 'windrose-rules-'))
  const tests = Object.entries(EARLIER).map(([expr, samples]) => ({
    expr,
    eval_time: '10m',
    exp_samples: Object.entries(samples).map(([labels, value]) => ({ labels: `${expr}{${labels}}`, value })),
  }))
  const series = Object.entries(TODAY).map(([name, values]) => ({ series: name, values }))
  const suite = { rule_files: [RULES], tests: [{ interval: '1m', input_series: series, promql_expr_test: tests }] }
  writeFileSync(join(folder, 'test.yml'), JSON.stringify(suite))
  const { status, stdout, stderr } = spawnSync('promtool', ['test', 'rules', join(folder, 'test.yml')])
  rmSync(folder, { recursive: true })
  expect({ status, said: `${stdout}${stderr}` }).toEqual({ status: 0, said: expect.stringContaining('SUCCESS') })
})

test('the recording rules read only metrics that docs/metrics.md lists', () => {
  const page = readFileSync(join(ROOT, 'docs/metrics.md'), 'utf8')
  const expressions = readFileSync(RULES, 'utf8')
    .match(/expr: .*/g)!
    .join()
  expect(expressions.match(/windrose_\w+/g)!.filter((name) => !page.includes(`\`${name}\``))).toEqual([])
})
