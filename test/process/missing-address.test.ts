import { createSocket } from 'node:dgram'
import { once } from 'node:events'
import { closeSync, readFileSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:net'
import { type Libc, loadLibc } from '@windrose/system'
import { fetchApi } from '../../bench/src/measure/fetch-api.ts'
import { addresses, dig } from '../support/dig.ts'
import { type Namespace, namespaceOf, newNamespace } from '../support/namespace.ts'
import { endProcess, eventually, WINDROSE } from '../support/processes.ts'
import { type ServerOptions, startServer, type TestServer } from '../support/server.ts'
import { statusOf } from '../support/status.ts'
import { SupervisorSocket } from '../support/supervisor-socket.ts'
import { describeAsRoot } from '../support/veth.ts'
import { FILES } from '../support/zone.ts'

const LATE_4 = '192.0.2.53'
const LATE_6 = '2001:db8::53'
const METRICS = `[${LATE_6}]:9153`

describeAsRoot('addresses that the machine lacks', () => {
  let libc: Libc
  let machine: Namespace
  let server: TestServer
  /** Run in reverse after each test. */
  const endings: (() => unknown)[] = []

  beforeEach(async () => {
    libc = (await loadLibc()) as Libc
    const fd = newNamespace(libc)
    machine = namespaceOf(libc, fd)
    endings.push(() => closeSync(fd), machine.enter())
    await machine.run('ip link set lo up')
  })
  afterEach(async () => {
    for (const end of endings.splice(0).reverse()) await end()
  })

  async function start(options: ServerOptions = {}): Promise<void> {
    server = await startServer(FILES, {
      warmUp: true,
      listen: (port) => [`127.0.0.1:${port}`, `${LATE_4}:${port}`, `[${LATE_6}]:${port}`],
      control: (own) => `listen: ${own}, metrics: "${METRICS}"`,
      ...options,
    })
    endings.push(server.stop)
  }

  const arrive = () => machine.run(`ip address add ${LATE_4}/32 dev lo; ip address add ${LATE_6}/128 dev lo nodad`)
  const pidNow = async (): Promise<number> => (await statusOf(server).catch(() => ({ pid: 0 }))).pid
  const missing = async (): Promise<string[]> =>
    (await statusOf(server)).problems.flatMap(({ kind, level, subject }) =>
      kind === 'address_missing' ? `${level} ${subject}` : [],
    )

  async function expectAnswers(...hosts: string[]): Promise<void> {
    for (const host of hosts) {
      for (const transport of ['+notcp', '+tcp'])
        expect(addresses(await dig(host, server.port, 'static.gslb.example', transport))).toEqual(['192.0.2.80'])
    }
  }

  async function expectAllAfterArrival(): Promise<void> {
    await arrive()
    await expectAnswers('127.0.0.1', LATE_4, LATE_6)
    expect((await fetch(`http://${METRICS}/livez`)).status).toBe(200)
  }

  function replaceInFile(old: string, next: string): void {
    const file = `${server.folder}/windrose.yaml`
    writeFileSync(file, readFileSync(file, 'utf8').replace(old, next))
  }

  test('a server answers on the addresses that it has, and reports the others until they come and when they go', async () => {
    await start()
    await expectAnswers('127.0.0.1')
    expect(await missing()).toEqual([`warn ${LATE_4}`, `warn ${LATE_6}`])
    expect(await (await fetchApi(`${server.api}/metrics`)).text()).toContain(
      'windrose_problems{kind="address_missing"} 2',
    )

    await expectAllAfterArrival()
    await eventually(missing, ({ length }) => length === 0)
    await machine.run(`ip address delete ${LATE_4}/32 dev lo`)
    expect(await eventually(missing, ({ length }) => length > 0)).toEqual([`warn ${LATE_4}`])
    expect(server.running.output).toMatch(/"event":"address_missing".*"event":"address_missing_resolved"/s)
  })

  test('a server that has no address for queries reports an error, and is ready only when one comes', async () => {
    await start({ listen: (port) => [`${LATE_4}:${port}`], control: (own) => `listen: ${own}`, early: true })
    await eventually(
      async () => (await statusOf(server).catch(() => undefined))?.waitingFor.join(),
      (reasons) => reasons === 'DNS: this machine has none of the listen addresses',
    )
    expect(await missing()).toEqual([`error ${LATE_4}`])
    const readiness = async () => (await fetch(`${server.api}/readyz`)).status
    expect(await readiness()).toBe(503)
    await arrive()
    await eventually(readiness, (status) => status === 200)
  })

  test('an upgrade keeps missing addresses and adds one, but does not give up an address that works for it', async () => {
    await start({ listen: (port) => [`127.0.0.1:${port}`, `${LATE_4}:${port}`] })
    const own = `"127.0.0.1:${server.port}"`
    const added = `"[${LATE_6}]:${server.port}"`
    replaceInFile(own, added)
    expect(await server.verb('upgrade')).toMatchObject({
      code: 3,
      output: expect.stringContaining('which this machine does not have, needs a restart'),
    })

    replaceInFile(added, `${own}, ${added}`)
    expect(await server.verb('upgrade')).toMatchObject({ code: 0 })
    await server.running.exited
    const next = await eventually(pidNow, (pid) => pid !== 0)
    endings.push(() => endProcess(next))
    expect(await missing()).toHaveLength(2)
    await expectAllAfterArrival()
  })

  test('after a crash, a server uses the sockets that systemd has kept for missing addresses', async () => {
    const systemd = new SupervisorSocket(libc)
    endings.push(() => systemd.close())
    await start({ env: { NOTIFY_SOCKET: systemd.path } })
    await eventually(
      () => systemd.hear(),
      (kept) => kept > 0,
    )
    await server.halt('SIGKILL')
    const next = systemd.start([WINDROSE, 'serve', '-c', `${server.folder}/windrose.yaml`])
    endings.push(() => endProcess(next.pid!))
    await eventually(
      async () => (await fetch(`${server.api}/readyz`)).status,
      (status) => status === 200,
    )
    expect(await missing()).toHaveLength(2)
    await expectAllAfterArrival()
  })

  test('a port that is in use stays an error on a missing address', async () => {
    const tcp = createServer().listen(5301, '0.0.0.0')
    const udp = createSocket('udp4').bind(5302)
    endings.push(
      () => tcp.close(),
      () => udp.close(),
    )
    await Promise.all([once(tcp, 'listening'), once(udp, 'listening')])
    for (const [options, listener] of [
      [{ listen: () => [`${LATE_4}:5301`] }, `listen on tcp ${LATE_4}:5301`],
      [{ listen: () => [`${LATE_4}:5302`] }, `listen on udp ${LATE_4}:5302`],
      [{ control: (own) => `listen: ${own}, metrics: ${LATE_4}:5301` }, `open the metrics on ${LATE_4}:5301`],
    ])
      await expect(start(options)).rejects.toThrow(`cannot ${listener}: address already in use`)
  })

  test('a port that is forbidden stays an error on a missing address', async () => {
    const through = ['setpriv', '--bounding-set', '-net_bind_service']
    await expect(start({ through, listen: () => [`${LATE_4}:53`] })).rejects.toThrow('permission denied for a port')
  })
})
