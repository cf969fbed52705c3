/* C12 with real clusters, the checks of the manual, the defaults of `init`, and a receiver that does not wait. */

import { chmodSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir, userInfo } from 'node:os'
import { join } from 'node:path'
import { parse } from 'yaml'
import { fetchApi } from '../../bench/src/measure/fetch-api.ts'
import { etcdCommand } from '../../bench/src/peers/kubernetes-programs.ts'
import { freePort } from '../../packages/store/src/testing/free-port.ts'
import { Redis } from '../../packages/store/src/testing/redis-server.ts'
import { ROOT } from '../source-files.ts'
import { addresses, dig } from '../support/dig.ts'
import { TestFleet } from '../support/fleet.ts'
import { Origin } from '../support/origins.ts'
import { eventually, Running } from '../support/processes.ts'
import { startServer } from '../support/server.ts'
import { statusOf } from '../support/status.ts'
import { ZONE } from '../support/zone.ts'

jest.setTimeout(900_000)

const FRA = '127.0.7.1'
const IAD = '127.0.7.2'
const MANUAL = readFileSync(join(ROOT, 'docs/checks.md'), 'utf8')
const exampleOf = (heading) => parse(/```yaml\n(.*?)```/s.exec(MANUAL.slice(MANUAL.indexOf(`# ${heading}\n`)))[1])
const { checks } = exampleOf('passive_when')
const settings = (check) => `
sites: { fra: { country: DE }, iad: { country: US } }
checks: { role: ${JSON.stringify(check)} }
services: { db: { policy: all, checks: [role], pools: { fra: [${FRA}], iad: [${IAD}] } } }
`

let folder
let stops
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'windrose-switchover-'))
  chmodSync(folder, 0o777)
  stops = []
})
afterEach(async () => {
  for (const stop of stops.reverse()) await stop()
  rmSync(folder, { recursive: true })
})

function stopLater(started) {
  stops.push(() => started.stop())
  return started
}

// Patroni looks up the name of the address on which it listens. Without attempts, glibc asks no resolver.
const env = { RES_OPTIONS: 'attempts:0' }
const run = (command, ...args) => stopLater(new Running(command, args, { cwd: folder, env }))

/** Starts a server and an agent that steer `db` by this check, and waits until fra is active and iad is passive. */
async function steer(check) {
  const pages = []
  const receiver = Origin.http('127.0.0.1', await freePort(), async (request, response) => {
    const notice = JSON.parse((await request.toArray()).join(''))
    if (notice.severity === 'page') pages.push(notice.text)
    response.end()
  })
  await receiver.open()
  stops.push(() => receiver.close())
  const fleet = stopLater(await TestFleet.start({ servers: ['fra'], agents: ['sin'] }))
  stopLater(fleet.startAgent('sin'))
  const own = `${fleet.health('fra')}
notify: [{ url: "http://127.0.0.1:${receiver.port}/" }]
zones: { gslb.example: { records: zone, steer: { db: db } } }`
  const server = stopLater(await startServer({ 'windrose.yaml': own + settings(check), zone: ZONE }))
  const untilStatus = (isRight) => eventually(() => statusOf(server), isRight)
  const untilActive = async (address) => {
    const answer = async () => addresses(await dig('127.0.0.1', server.port, 'db.gslb.example')).join()
    await eventually(answer, (now) => now === address)
    await untilStatus(({ services: [{ endpoints }] }) => endpoints.up === 1 && endpoints.passive === 1)
  }
  await untilStatus(({ agents }) => agents[0]?.targets === 2)
  await untilActive(FRA)
  return {
    untilActive,
    /** Ends with a real fault. Its page shows that the receiver works, and that all earlier pages would have arrived. */
    async expectPageOnlyFor(fault) {
      const { incidents } = await (await fetchApi(`${server.api}/api/v1/incidents`)).json()
      expect({ pages, incidents }).toEqual({ pages: [], incidents: [] })
      await fault()
      // Just after a switchover, the former primary still stands for its successor. The first page then only names the failed site.
      await eventually(
        () => pages.join(),
        (text) => /no healthy|no active|no other is active/.test(text),
      )
    },
  }
}

async function startPatroni() {
  const store = `127.0.0.1:${await freePort()}`
  const peers = `127.0.0.1:${await freePort()}`
  run(...etcdCommand(`http://${store}`, `http://${peers}`))
  const port = await freePort(FRA)
  const postgresPort = await freePort(FRA)
  const ask = (address, path, options) => fetch(`http://${address}:${port}${path}`, options)
  const statusAt = (address, path) => ask(address, path).then(({ status }) => status, String)
  // PostgreSQL does not run as root.
  const unprivileged = userInfo().uid === 0 ? ['--reuid', 'nobody', '--regid', 'nogroup', '--clear-groups'] : []
  const start = async (name, address, role) => {
    const postgresql = {
      listen: `${address}:${postgresPort}`,
      connect_address: `${address}:${postgresPort}`,
      bin_dir: `/usr/lib/postgresql/${readdirSync('/usr/lib/postgresql').at(-1)}/bin`,
      data_dir: join(folder, name),
      pgpass: join(folder, `${name}.pgpass`),
      authentication: { superuser: { username: 'postgres' }, replication: { username: 'replicator', password: 'x' } },
      parameters: { fsync: 'off', unix_socket_directories: '' },
      pg_hba: ['host all all 127.0.0.0/8 trust', 'host replication all 127.0.0.0/8 trust'],
      // A replica asks its archive before it accepts connections. A slow one makes each restart outlast the check time.
      recovery_conf: { restore_command: 'sleep 4; false' },
    }
    const restapi = { listen: `${address}:${port}`, connect_address: `${address}:${port}` }
    const bootstrap = { dcs: {}, initdb: ['no-sync'] }
    const file = {
      scope: 'db',
      name,
      etcd3: { host: store },
      restapi,
      bootstrap,
      postgresql,
      watchdog: { mode: 'off' },
    }
    writeFileSync(join(folder, `${name}.yaml`), JSON.stringify(file))
    const patroni = run('setpriv', ...unprivileged, 'patroni', `${name}.yaml`)
    await eventually(
      async () => [await statusAt(address, role), patroni.output],
      ([status]) => status === 200,
    )
    return patroni
  }
  const nodes = { fra: await start('fra', FRA, '/primary'), iad: await start('iad', IAD, '/replica') }
  const switchOver = async (leader, candidate, former) => {
    // Patroni refuses with 412 until the candidate has reported that it runs.
    const post = async () =>
      (await ask(former, '/switchover', { method: 'POST', body: JSON.stringify({ leader, candidate }) })).status
    await eventually(post, (status) => status !== 412)
    await eventually(
      async () => (await ask(former, '/primary')).json(),
      ({ state }) => state === 'starting',
    )
    await eventually(
      () => statusAt(former, '/replica'),
      (status) => status === 200,
    )
  }
  return { port, nodes, switchOver }
}

test('switchovers of Patroni move the clients and page nobody, although the former primary restarts', async () => {
  const { port, nodes, switchOver } = await startPatroni()
  const { untilActive, expectPageOnlyFor } = await steer({ ...checks.patroni, port })
  await switchOver('fra', 'iad', FRA)
  await untilActive(IAD)
  await switchOver('iad', 'fra', IAD)
  await untilActive(FRA)
  // A replica that runs could take over before the page is sent.
  const fault = () => {
    nodes.iad.signal('SIGSTOP')
    return nodes.fra.stop()
  }
  await expectPageOnlyFor(fault).finally(() => nodes.iad.signal('SIGCONT'))
})

/** The clients of a primary at fra and its replica at iad. The check logs in as the manual says. */
async function startRedis() {
  const port = await freePort(FRA)
  const [fra, iad] = [FRA, IAD].map((host) => {
    const own = ['--bind', host, '--port', `${port}`, '--replica-announce-ip', host, '--dbfilename', host, '--save', '']
    run('redis-server', ...own, '--requirepass', 'secret', '--masterauth', 'secret', '--repl-diskless-sync-delay', '0')
    const client = new Redis({ host, port, password: 'secret', maxRetriesPerRequest: null }).on(
      'error',
      () => undefined,
    )
    stops.push(() => client.disconnect())
    return client
  })
  for (const client of [fra, iad]) await client.call(.../`(ACL SETUSER .*?)`/.exec(MANUAL)[1].split(' '))
  await iad.replicaof(FRA, port)
  const login = /`(AUTH .*?)\\r\\n`/.exec(MANUAL)[1]
  return { fra, iad, port, check: { ...checks.redis, port, send: `${login}\r\n${checks.redis.send}` } }
}

async function swapRoles(primary) {
  await eventually(
    () => primary.info('replication'),
    (text) => text.includes('state=online'),
  )
  await primary.call('FAILOVER')
}

test('swapped roles of Redis move the clients and page nobody', async () => {
  const { fra, iad, port, check } = await startRedis()
  const { untilActive, expectPageOnlyFor } = await steer(check)
  await swapRoles(fra)
  await untilActive(IAD)
  await swapRoles(iad)
  await untilActive(FRA)
  await expectPageOnlyFor(() => fra.replicaof(IAD, port))
})
