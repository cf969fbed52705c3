import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { listMetrics } from '@windrose/server/testing/server'

test('every panel of the Grafana dashboard shows existing metrics with their present help text', async () => {
  const file = join(__dirname, '../../../../deploy/grafana/windrose.json')
  const { panels } = JSON.parse(readFileSync(file, 'utf8')) as {
    panels: { title: string; description?: string; targets?: { expr: string }[] }[]
  }
  const help = new Map((await listMetrics()).map((metric) => [metric.name, metric.help]))
  const graphs = panels.filter(({ targets }) => targets !== undefined)
  expect(graphs.length).toBeGreaterThan(10)
  for (const { title, description, targets } of graphs) {
    const names = new Set(
      targets!.flatMap(({ expr }) => expr.replaceAll('_bucket', '').match(/\b(windrose|process)_\w+/g) ?? []),
    )
    expect([title, description]).toEqual([title, [...names].map((name) => help.get(name)).join(' ')])
  }
})
