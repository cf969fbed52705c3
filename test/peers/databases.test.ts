import { execFileSync } from 'node:child_process'
import { chmodSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs'
import { connect } from 'node:net'
import { tmpdir, userInfo } from 'node:os'
import { join } from 'node:path'
import { createAuthority } from '../../packages/agent/src/testing/certificates.ts'
import { runProbe } from '../../packages/agent/src/testing/served.ts'
import { freePort } from '../../packages/store/src/testing/free-port.ts'
import { eventually, Running } from '../support/processes.ts'

jest.setTimeout(300_000)

const folder = mkdtempSync(join(tmpdir(), 'windrose-databases-'))
const authority = createAuthority()
const started: Running[] = []
const isRoot = userInfo().uid === 0

afterAll(async () => {
  for (const running of started.reverse()) await running.stop()
  authority.remove()
  rmSync(folder, { recursive: true })
})

async function succeeds(program: string, ...args: string[]): Promise<boolean> {
  return (await new Running(program, args, { cwd: folder }).closed) === 0
}

describe('MariaDB', () => {
  const ERRORS_MAX = 3
  const client = ['--no-defaults', '-S', join(folder, 'socket'), '-e']
  const sql = (statement: string) => execFileSync('mariadb', [...client, statement])
  // MariaDB does not count the errors of 127.0.0.1.
  const check = { type: 'mysql', port: 0, sourceAddress: '127.0.0.2' }

  beforeAll(async () => {
    check.port = await freePort()
    const { certFile, keyFile } = authority.issue('IP:127.0.0.1')
    const common = ['--no-defaults', `--datadir=${folder}/mariadb`, `--user=${userInfo().username}`]
    expect(await succeeds('mariadb-install-db', ...common, '--skip-test-db')).toBe(true)
    // It counts them only if the address has a final answer. The server gets files of its own, and asks no resolver.
    writeFileSync(join(folder, 'hosts'), '127.0.0.1 localhost\n127.0.0.2 prober.test\n')
    writeFileSync(join(folder, 'nsswitch.conf'), 'passwd: files\ngroup: files\nhosts: files\n')
    const mounts = 'mount --bind hosts /etc/hosts && mount --bind nsswitch.conf /etc/nsswitch.conf && exec "$@"'
    const options = [
      `--socket=${folder}/socket`,
      '--bind-address=127.0.0.1',
      `--port=${check.port}`,
      `--max-connect-errors=${ERRORS_MAX}`,
      `--ssl-cert=${certFile}`,
      `--ssl-key=${keyFile}`,
    ]
    const apart = [isRoot ? '-m' : '-rm', 'sh', '-c', mounts, 'sh']
    started.push(new Running('unshare', [...apart, 'mariadbd', ...common, ...options], { cwd: folder }))
    const users = "CREATE USER app@'%' IDENTIFIED BY 'x'; CREATE USER open@'%'"
    await eventually(() => succeeds('mariadb', ...client, users), Boolean)
  })
  afterEach(() => sql('FLUSH HOSTS'))

  test.each([
    ['an unknown user', {}],
    ['a user who has a password', { user: 'app' }],
    ['a user who has none', { user: 'open' }],
    ['TLS', { tls: { verify: true, caFile: authority.caFile } }],
  ])('MariaDB never blocks a mysql check with %s', async (_, options) => {
    for (let i = 0; i < 4 * ERRORS_MAX; i++)
      expect(await runProbe({ ...check, ...options })).toMatchObject({ outcome: 'success' })
  })

  test('a mysql check is inconclusive when MariaDB has blocked its address because of another client', async () => {
    const hangUpAndProbe = async () => {
      const socket = connect({ host: '127.0.0.1', port: check.port, localAddress: check.sourceAddress })
      await new Promise((resolve) => socket.once('data', () => socket.end()).on('close', resolve))
      return runProbe(check)
    }
    const result = await eventually(hangUpAndProbe, ({ outcome }) => outcome !== 'success', 30_000)
    expect(result).toMatchObject({ outcome: 'inconclusive', reason: expect.stringContaining('1129') })
  })
})

describe('PgBouncer', () => {
  // Neither program runs as root.
  const unprivileged = isRoot ? ['--reuid', 'nobody', '--regid', 'nogroup', '--clear-groups'] : []
  const isReady = (at: number, user: string, database: string) =>
    succeeds('pg_isready', '-h', '127.0.0.1', '-p', `${at}`, '-U', user, '-d', database)
  let port: number

  beforeAll(async () => {
    chmodSync(folder, 0o777)
    const programs = `/usr/lib/postgresql/${readdirSync('/usr/lib/postgresql').at(-1)}/bin`
    const start = (...command: string[]) =>
      started.push(new Running('setpriv', [...unprivileged, ...command], { cwd: folder }))
    const initdb = [`${programs}/initdb`, '-N', '-D', 'pg', '-A', 'trust', '-U', 'app']
    expect(await succeeds('setpriv', ...unprivileged, ...initdb)).toBe(true)
    const behind = await freePort()
    start(`${programs}/postgres`, '-D', 'pg', '-k', '', '-h', '127.0.0.1', '-p', `${behind}`)
    await eventually(() => isReady(behind, 'app', 'postgres'), Boolean)
    port = await freePort()
    writeFileSync(join(folder, 'users.txt'), '"app" "x"\n')
    writeFileSync(
      join(folder, 'pgbouncer.ini'),
      `[databases]
shop = host=127.0.0.1 port=${behind} dbname=postgres
[pgbouncer]
listen_addr = 127.0.0.1
listen_port = ${port}
unix_socket_dir =
auth_type = scram-sha-256
auth_user = app
auth_file = users.txt
`,
    )
    start('pgbouncer', 'pgbouncer.ini')
    await eventually(() => isReady(port, 'app', 'shop'), Boolean)
  })

  test.each([
    ['app', 'shop'],
    ['unknown', 'shop'],
    ['app', 'unknown'],
    ['unknown', 'unknown'],
  ])(
    'a postgres check agrees with pg_isready that PgBouncer is up, for user %s and database %s',
    async (user, database) => {
      expect(await isReady(port, user, database)).toBe(true)
      expect(await runProbe({ type: 'postgres', port, user, database })).toMatchObject({ outcome: 'success' })
    },
  )
})
