import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { parse } from 'yaml'
import { ROOT } from '../source-files.ts'
import { ComposeProject, canRunProjects } from '../support/compose-project.ts'
import { eventually, WINDROSE } from '../support/processes.ts'

const inNamespaces = canRunProjects ? describe : describe.skip

inNamespaces('the services of deploy/container/compose.yaml, run as processes', () => {
  let project: ComposeProject
  beforeAll(async () => {
    project = await ComposeProject.start(join(ROOT, 'deploy/container/compose.yaml'))
  })
  afterAll(() => project.close())

  /** The output of a command beside a service, or the error. */
  const run = (service: string, ...command: readonly string[]): string => {
    try {
      return project.exec(service, ...command)
    } catch (error) {
      return `${error}`
    }
  }
  /** The address that a client in London gets from a name server. */
  const askFromLondon = (server: string): string => {
    const query = ['www.gslb.example', '+subnet=81.2.69.0/24', '+short', '+tries=1', '+time=5']
    return run(server, 'dig', '@127.0.0.1', ...query).trim()
  }
  /** The response to a service's request for a URL; undefined while nothing answers there. */
  const fetchFrom = (service: string, url: string): { status: string; data: unknown } | undefined => {
    const text = run(service, 'busybox', 'wget', '-q', '-O', '-', url)
    return text.startsWith('{') ? JSON.parse(text) : undefined
  }

  test('Prometheus reads both name servers and the agent, and it answers every panel of the Grafana dashboard', async () => {
    type Targets = { activeTargets: { labels: { instance: string }; health: string }[] }
    await eventually(
      () => {
        const targets = fetchFrom('prometheus', 'http://127.0.0.1:9090/api/v1/targets')?.data as Targets | undefined
        return targets?.activeTargets.map(({ labels, health }) => `${labels.instance} ${health}`).sort()
      },
      (targets) => targets?.join() === 'fra-ns:9153 up,iad-ns:9153 up,sin-agent:9153 up',
    )
    const { datasources } = parse(project.compose.configs['grafana-source.yaml']!.content!)
    const { panels } = JSON.parse(readFileSync(join(ROOT, 'deploy/grafana/windrose.json'), 'utf8')) as {
      panels: readonly { readonly targets?: readonly { readonly expr: string }[] }[]
    }
    const queries = panels.flatMap(({ targets = [] }) => targets.map(({ expr }) => `(${expr})`))
    expect(queries.length).toBeGreaterThan(10)
    const query = encodeURIComponent(queries.join(' or ').replaceAll('$__rate_interval', '1m'))
    expect(fetchFrom('grafana', `${datasources[0].url}/api/v1/query?query=${query}`)?.status).toBe('success')
  })

  test('a service beside each name server looks for a newer geo database, and tries again if it gets none', async () => {
    for (const service of ['fra-geo', 'iad-geo']) {
      await eventually(
        () => project.logOf(service),
        (log) => /cannot download .*\n.*; trying again in 1h/.test(log),
      )
    }
  })

  test('clients get the nearest site, and the other one when it is lost with its name server and store', async () => {
    for (const server of ['fra-ns', 'iad-ns']) {
      await eventually(
        () => askFromLondon(server),
        (address) => address === '172.30.1.80',
      )
      const query = ['query', 'www.gslb.example', '--server', '127.0.0.1:53', '--client', '81.2.69.0/24']
      expect(run(server, process.execPath, WINDROSE, ...query)).toContain('IN A 172.30.1.80')
    }
    await project.kill('fra-ns', 'fra-store', 'fra-web')
    await eventually(
      () => askFromLondon('iad-ns'),
      (address) => address === '172.30.2.80',
    )
  })

  test('a name server that is told to stop says so to load balancers, and still answers them', async () => {
    const isReady = `fetch('http://127.0.0.1:9153/readyz').then(({ status }) => console.log(status))`
    project.stop('iad-ns')
    await eventually(
      () => project.exec('iad-ns', process.execPath, '-e', isReady).trim(),
      (status) => status === '503',
    )
    expect(askFromLondon('iad-ns')).toBe('172.30.2.80')
  })
})
