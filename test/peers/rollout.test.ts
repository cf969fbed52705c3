import type { ServerResponse } from 'node:http'
import { join } from 'node:path'
import { fetchApi } from '../../bench/src/measure/fetch-api.ts'
import { freePort } from '../../packages/store/src/testing/free-port.ts'
import { dig } from '../support/dig.ts'
import { TestFleet } from '../support/fleet.ts'
import { Origin } from '../support/origins.ts'
import { eventually, Running, WINDROSE } from '../support/processes.ts'
import { startServer } from '../support/server.ts'
import { statusOf } from '../support/status.ts'

const VANTAGES = ['ams', 'ord', 'sin']

/** The tests are one story: each begins with the revision that the one before has left. */
describe('rollouts among three servers with two stores', () => {
  let fleet
  let servers
  let origin
  let ams
  let ord
  let sin
  /** While this is a list, probes of /held wait in it. */
  let held: ServerResponse[] | undefined
  const release = () => {
    for (const response of held) response.end()
    held = undefined
  }

  const timing = (path) => (path === '/held' ? 'interval: 30s, timeout: 25s' : 'interval: 2s, timeout: 1900ms')
  const settings = (path = '/healthz') => `
sites: { ams: { country: NL } }
checks: { http: { type: http, port: ${origin.port}, path: ${path}, ${timing(path)} } }
services: { web: { policy: failover, checks: [http], pools: { ams: [127.0.0.1] } } }
zones: { gslb.example: { records: zone, steer: { www: web } } }
`
  const zone = (mark) => `@ 60 IN SOA ns hostmaster 1 1h 15m 1w 30s\n  60 IN NS ns.invalid.\nmark 60 TXT ${mark}\n`
  const ownFile = (vantage, revisions = 'on') => `${settings()}
revisions: ${revisions}
${fleet.health(vantage)}
`
  /** A revision may name a command only if the own file does. */
  const withCommand = (text) => text.replace('checks: {', 'checks: { run: { type: command, command: [/bin/true] },')

  beforeAll(async () => {
    fleet = await TestFleet.start({ servers: VANTAGES, stores: 2 })
    origin = Origin.http('127.0.0.1', await freePort(), ({ url }, response) => {
      if (url === '/held' && held !== undefined) held.push(response)
      else response.writeHead(url === '/helthz' ? 404 : 200).end()
    })
    await origin.open()
    servers = await Promise.all(
      VANTAGES.map((vantage) => startServer({ 'windrose.yaml': ownFile(vantage), zone: zone('own') })),
    )
    ;[ams, ord, sin] = servers
    await allServe('own')
  })

  afterAll(async () => {
    await Promise.all([...servers, fleet].map((running) => running.stop()))
    await origin.close()
  })

  const list = async (server) => (await fetchApi(`${server.api}/api/v1/rollouts`)).json()
  const markOf = async ({ port }) =>
    /"(.*)"/.exec((await dig('127.0.0.1', port, 'mark.gslb.example', 'TXT')).answer[0])[1]
  const post = async (server, path, body) => {
    const headers = { authorization: `Bearer ${server.read('state/token').trim()}`, 'content-type': 'application/json' }
    return (await fetch(`${server.api}/api/v1/${path}`, { method: 'POST', headers, body: JSON.stringify(body) })).json()
  }
  const apply = async (server, mark, path) =>
    post(server, 'rollouts', {
      files: { 'windrose.yaml': settings(path), zone: zone(mark) },
      parent: (await list(server)).head,
    })
  const endOf = (server, begun) => {
    expect(begun).toHaveProperty('id')
    return eventually(
      async () => (await list(server)).rollouts.find(({ id }) => id === begun.id),
      (rollout) => rollout?.endedAt !== undefined,
    )
  }
  const ready = ({ api }) =>
    eventually(
      () => fetch(`${api}/readyz`),
      ({ ok }) => ok,
    )
  const statesOf = (rollout) => rollout.servers.map(({ server, state }) => `${server} ${state}`).sort()

  /** Waits until these servers know each other to be at one head, and asks them. */
  async function allServe(mark, living = servers) {
    await eventually(
      () => Promise.all(living.map(list)),
      (lists) =>
        lists.every(
          ({ settled, head, servers: known }) =>
            settled &&
            head === lists[0].head &&
            known.filter(({ state }) => state === 'current').length >= living.length,
        ),
    )
    expect(await Promise.all(living.map(markOf))).toEqual(living.map(() => mark))
  }

  test('a revision reaches all', async () => {
    const rollout = await endOf(sin, await apply(ams, 'one', '/other'))
    expect(statesOf(rollout)).toEqual(VANTAGES.map((vantage) => `${vantage}/ns1 agrees`))
    await allServe('one')
  })

  test('a mistyped check is taken back before any other server serves it', async () => {
    const { phase, aborted } = await endOf(ord, await apply(ams, 'typo', '/helthz'))
    expect([phase, aborted.by, aborted.why]).toEqual([
      'aborted',
      'ams/ns1',
      expect.stringMatching(/changed check.*404/),
    ])
    await allServe('one')
    for (const { running } of [ord, sin]) expect(running.output).not.toContain('endpoint down')
    expect(ord.running.output.match(/reloaded: revision/g)).toHaveLength(1)
  })

  test('if one server refuses, all return', async () => {
    sin.write('windrose.yaml', 'revisions: [')
    const { phase, aborted } = await endOf(ams, await apply(ams, 'refused'))
    expect([phase, aborted.by, aborted.why]).toEqual(['aborted', 'sin/ns1', expect.stringMatching(/^refused/)])
    sin.write('windrose.yaml', ownFile('sin'))
    await allServe('one')
  })

  test('a rollback returns to the revision before', async () => {
    await endOf(ord, await apply(ord, 'two'))
    await allServe('two')
    expect((await endOf(sin, await post(sin, 'rollbacks', {}))).phase).toBe('done')
    await allServe('one')
  })

  test('of two at once, one wins and the other is told', async () => {
    for (const store of fleet.stores) store.signal('SIGSTOP')
    const begun = await Promise.all([apply(ams, 'ams'), apply(ord, 'ord')])
    for (const store of fleet.stores) store.signal('SIGCONT')
    const winner = await eventually(
      async () => (await Promise.all([endOf(ams, begun[0]), endOf(ord, begun[1])])).map(({ phase }) => phase),
      (phases) => phases.toSorted().join() === 'done,lost',
    )
    await allServe(VANTAGES[winner.indexOf('done')])
  })

  test('a server that is killed in the middle holds nothing up, and catches up', async () => {
    sin.running.process.kill('SIGSTOP')
    const begun = await apply(ams, 'three')
    await eventually(
      () => markOf(ord),
      (mark) => mark === 'three',
    )
    await sin.halt('SIGKILL')
    // Each server notices the silence by itself, so ord may learn of the end before it has lost sin.
    const states = await eventually(
      async () => statesOf(await endOf(ord, begun)),
      (states) => !states.includes('sin/ns1 waiting'),
    )
    expect(states).toEqual(['ams/ns1 agrees', 'ord/ns1 agrees', 'sin/ns1 lost'])
    await sin.start()
    await allServe('three')
  })

  test('if the first server is killed, the others abort, and it returns to the last good revision', async () => {
    held = []
    const begun = await apply(ams, 'orphan', '/held')
    await eventually(
      () => list(ord),
      ({ rollouts }) => rollouts[0].id === begun.id,
    )
    await ams.halt('SIGKILL')
    release()
    expect((await endOf(ord, begun)).aborted.why).toBe('the first server, ams/ns1, is lost')
    await ams.start()
    await allServe('three')
  })

  test('a process that takes over from the first server finishes its rollout', async () => {
    held = []
    const begun = await apply(ams, 'handed', '/held')
    await eventually(
      () => markOf(ams),
      (mark) => mark === 'handed',
    )
    const next = new Running(process.execPath, [
      WINDROSE,
      'serve',
      '-c',
      join(ams.folder, 'windrose.yaml'),
      '--takeover',
    ])
    try {
      await ams.running.closed
      release()
      expect((await endOf(ord, begun)).phase).toBe('done')
      await allServe('handed')
    } finally {
      await next.stop()
    }
    await ams.start()
  })

  test('one store is enough, and a server that takes no revisions is left out', async () => {
    sin.write('windrose.yaml', ownFile('sin', 'off'))
    expect(await sin.reload()).toBe(200)
    await fleet.stores[0].kill()
    expect(statesOf(await endOf(ams, await apply(ams, 'four')))).toContain('sin/ns1 not_taking_part')
    await allServe('four', [ams, ord])
    expect(await markOf(sin)).toBe('own')
    sin.write('windrose.yaml', ownFile('sin'))
    await sin.reload()
    await allServe('four')
  })

  test('a server that refuses a revision that is done has a problem, and the others keep it', async () => {
    sin.running.process.kill('SIGSTOP')
    ams.write('windrose.yaml', withCommand(ownFile('ams')))
    ord.write('windrose.yaml', withCommand(ownFile('ord')))
    const files = { 'windrose.yaml': withCommand(settings()), zone: zone('five') }
    await endOf(ams, await post(ams, 'rollouts', { files, parent: (await list(ams)).head }))
    sin.running.process.kill('SIGCONT')
    await eventually(
      () => list(ams),
      ({ servers: known }) => known.some(({ problem }) => /^refuses/.test(problem)),
    )
    await eventually(
      () => statusOf(ams),
      ({ problems }) => problems.some(({ kind }) => kind === 'revision_not_served'),
    )
    expect(await markOf(ams)).toBe('five')
    sin.write('windrose.yaml', withCommand(ownFile('sin')))
    await sin.reload()
    await allServe('five')
  })

  test('a rebuilt server that refuses the revision answers nothing from its own files, and can roll back when it is repaired', async () => {
    await sin.stop()
    sin = await startServer({ 'windrose.yaml': ownFile('sin'), zone: zone('own') }, { early: true })
    servers = [ams, ord, sin]
    await eventually(
      () => statusOf(sin),
      ({ problems }) => problems.some(({ message }) => /refuses the revision.*SERVFAIL to every query/s.test(message)),
    )
    // The control API opens before the sockets of DNS.
    const first = await eventually(
      () => dig('127.0.0.1', sin.port, 'mark.gslb.example', 'TXT'),
      ({ status }) => status !== 'none',
    )
    expect(first.status).toBe('SERVFAIL')
    sin.write('windrose.yaml', withCommand(ownFile('sin')))
    await sin.reload()
    await ready(sin)
    for (const mark of ['four', 'five']) {
      expect((await endOf(sin, await post(sin, 'rollbacks', {}))).phase).toBe('done')
      await allServe(mark)
    }
  })

  test('the last good revision serves after a restart without any store', async () => {
    await fleet.stores[1].kill()
    await Promise.all(servers.map((server) => server.halt()))
    await Promise.all(servers.map((server) => server.start()))
    // The rebuilt server starts with `early`.
    await ready(sin)
    expect(await Promise.all(servers.map(markOf))).toEqual(['five', 'five', 'five'])
  })
})
