import { readdirSync, readFileSync, readlinkSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { pathToFileURL } from 'node:url'
import { addresses, dig } from '../support/dig.ts'
import { endProcess, eventually, isAlive } from '../support/processes.ts'
import { SupervisorSocket } from '../support/supervisor-socket.ts'
import { composeQuery, UdpClient } from '../support/udp-client.ts'
import { describeAsRoot, SERVER, type VethPair, vethPair } from '../support/veth.ts'
import { configurationWith, PORT, startWired, type WiredServer } from './xdp-server.ts'

const FATAL_NAME = ['--import', pathToFileURL(join(__dirname, '../support/fatal-name.mjs')).href]
const FOR_XDP = ['bpf', 'perfmon', 'net_admin', 'net_raw', 'ipc_lock']
/** Stands for the unit's own capabilities, and lets the user reach the files of root. */
const DAC_OVERRIDE = 'dac_override'

/** Runs the server as another user with these capabilities, as systemd does. */
function granting(capabilities: readonly string[]): string[] {
  const list = [DAC_OVERRIDE, ...capabilities].map((name) => `+${name}`).join()
  return [
    'setpriv',
    '--reuid=18001',
    '--securebits=+no_setuid_fixup',
    '--no-new-privs',
    `--inh-caps=${list}`,
    `--ambient-caps=${list}`,
  ]
}

/** The different sets that the threads of a process have. */
function capabilitiesOf(pid: number): string[] {
  const sets = readdirSync(`/proc/${pid}/task`).flatMap((thread) => {
    try {
      return readFileSync(`/proc/${pid}/task/${thread}/status`, 'utf8').match(/(?<=^Cap(Inh|Prm|Eff|Amb):\t).*/gm) ?? []
    } catch {
      return []
    }
  })
  return [...new Set(sets)]
}
const ONLY_ITS_OWN = ['0000000000000002']

describeAsRoot('a server with AF_XDP', () => {
  let network: VethPair
  let server: WiredServer
  let client: UdpClient
  const successors: number[] = []

  beforeEach(async () => {
    network = await vethPair()
    client = new UdpClient(SERVER[4], PORT)
  })
  afterEach(async () => {
    client.close()
    for (const pid of successors.splice(0)) await endProcess(pid)
    await server?.stop()
    network.close()
  })

  /** The first query binds the socket, which then stays at the client's end. */
  const isAnswered = async (): Promise<boolean> =>
    (await network.client.within(() => client.ask({ name: 'static.gslb.example' })))?.addresses === '192.0.2.80'
  const hasFilter = async (): Promise<boolean> => (await network.server.run('ip link show eth0')).includes('xdp')
  const untilOverXdp = async (): Promise<void> => {
    const before = (await server.counted()).xdp
    await eventually(
      async () => (await isAnswered()) && (await server.counted()).xdp,
      (now) => now !== false && now > before,
    )
  }
  const upgrade = async (): Promise<number> => {
    const before = (await server.status()).pid
    expect(await network.server.within(() => server.verb('upgrade'))).toMatchObject({ code: 0 })
    const pidNow = async () => (await server.status().catch(() => undefined))?.pid ?? before
    const pid = await eventually(pidNow, (now) => now !== before)
    successors.push(pid)
    await eventually(
      () => isAlive(before),
      (alive) => !alive,
    )
    return pid
  }

  test('gives up its capabilities in every thread, and successors without any take over with no query lost', async () => {
    server = await startWired(network, 'xdp: [eth0]', { through: granting(FOR_XDP) })
    expect((await server.status()).pid).toBe(server.running.process.pid)
    expect(capabilitiesOf(server.running.process.pid!)).toEqual(ONLY_ITS_OWN)
    await untilOverXdp()
    let asked = 0
    let lost = 0
    let isOver = false
    const askers = Array.from({ length: 16 }, async () => {
      for (; !isOver; await sleep(1), asked++)
        if ((await client.ask({ name: 'www.gslb.example' })) === undefined) lost++
    })
    for (let i = 0; i < 2; i++) {
      expect(capabilitiesOf(await upgrade())).toEqual(ONLY_ITS_OWN)
      await untilOverXdp()
    }
    // One that does not want AF_XDP lets go of the interface.
    server.write('windrose.yaml', configurationWith('xdp: []'))
    await upgrade()
    isOver = true
    await Promise.all(askers)
    expect(await hasFilter()).toBe(false)
    expect(asked).toBeGreaterThan(100)
    expect(lost).toBe(0)
  })

  test('loses only the fatal query when a thread crashes, and the sockets answer until it is back', async () => {
    server = await startWired(network, 'xdp: [eth0]', { node: FATAL_NAME })
    await untilOverXdp()
    const fatal = composeQuery({ name: 'fatal.gslb.example', id: 0 })
    let crashes = 0
    // Each crash delays the next start further, so at last the queries come before the new thread.
    while (crashes < 2 || (await server.counted()).udp === 0) {
      crashes++
      client.send(fatal)
      const count = (text: string): number => server.running.output.split(text).length - 1
      await eventually(
        () => count(`lost 1 packets, while answering ${Buffer.from(fatal).toString('hex')}`),
        (logged) => logged === crashes,
      )
      for (let i = 0; i < 20; i++) expect(await isAnswered()).toBe(true)
      await untilOverXdp()
    }
    expect((await server.status()).threads.find(({ name }) => name === 'xdp-eth0-0')?.restarts).toBe(crashes)
  })

  test('counts what the kernel drops while the process stands still, and then answers all that waited', async () => {
    server = await startWired(network, 'xdp: [eth0]')
    await untilOverXdp()
    const before = (await server.counted()).xdp
    server.running.signal('SIGSTOP')
    await eventually(
      () =>
        readdirSync(`/proc/${server.running.process.pid}/task`).map((thread) =>
          readFileSync(`/proc/${server.running.process.pid}/task/${thread}/stat`, 'utf8'),
        ),
      (stats) => stats.every((stat) => stat.includes(') T ')),
    )
    for (let i = 0; i < 5000; i++) {
      client.send(composeQuery({ name: 'static.gslb.example' }))
      if (i % 100 === 99) await sleep(1)
    }
    server.running.signal('SIGCONT')
    const thread = async () => (await server.status()).threads.find(({ name }) => name === 'xdp-eth0-0')!
    const { queries, kernelDrops } = await eventually(thread, (now) => now.queries + now.kernelDrops === before + 5000)
    expect(queries - before).toBeGreaterThan(4000)
    expect(kernelDrops).toBeGreaterThan(0)
  })

  test('leaves the interface as it was after kill -9, though systemd keeps its sockets, and starts again at once', async () => {
    const systemd = new SupervisorSocket(network.libc)
    server = await startWired(network, 'xdp: [eth0]', { env: { NOTIFY_SOCKET: systemd.path } })
    await eventually(
      () => systemd.hear(),
      (kept) => kept > 0,
    )
    expect(await hasFilter()).toBe(true)
    await untilOverXdp()
    await server.halt('SIGKILL')
    expect(await hasFilter()).toBe(false)
    // The query waits in a socket of systemd, which the second run of the new process must still have.
    const waiting = client.ask({ name: 'static.gslb.example' }, 120_000)
    const args = server.running.process.spawnargs.slice(1)
    successors.push((await network.server.within(() => systemd.start(args))).pid!)
    expect((await waiting)?.addresses).toBe('192.0.2.80')
    await eventually(
      () => server.status().catch(() => undefined),
      (status) => status?.transport.name === 'xdp',
    )
    await untilOverXdp()
    systemd.close()
  })

  test('does not pass its descriptors to the programs that it starts', async () => {
    server = await startWired(network, 'xdp: [eth0]')
    const folder = `/proc/${server.running.process.pid}`
    const ofXdp = readdirSync(`${folder}/fdinfo`).filter((fd) => {
      try {
        return /bpf|windrose-xdp/.test(readlinkSync(`${folder}/fd/${fd}`))
      } catch {
        return false
      }
    })
    const flags = ofXdp.map((fd) => /flags:\s+(\d+)/.exec(readFileSync(`${folder}/fdinfo/${fd}`, 'utf8'))![1]!)
    expect(flags.map((octal) => Number.parseInt(octal, 8) & 0o2000000)).toEqual(Array(6).fill(0o2000000))
  })

  test('says that a change of server.xdp needs a restart, and gives up capabilities that it never needed', async () => {
    server = await startWired(network, 'xdp: []', { through: granting(FOR_XDP) })
    expect(capabilitiesOf(server.running.process.pid!)).toEqual(ONLY_ITS_OWN)
    server.write('windrose.yaml', configurationWith('xdp: [eth0]'))
    expect((await network.server.within(() => server.verb('reload'))).output).toMatch(
      /server\.xdp.*restart|restart.*server\.xdp/s,
    )
  })

  /** The problems of the server, which must answer all the same. */
  const refusals = async (): Promise<string[]> => {
    expect(addresses(await network.client.within(() => dig(SERVER[4], PORT, 'static.gslb.example')))).toEqual([
      '192.0.2.80',
    ])
    const { problems, transport } = await server.status()
    expect(transport.reason).toContain('AF_XDP is not in use on ')
    return problems.map(({ message }) => message)
  }

  test.each([
    ['any capability', { through: granting([]) }, /lacks the rights; grant CAP_BPF.*creating a BPF map: EPERM/],
    [
      'CAP_NET_RAW',
      { through: granting(FOR_XDP.filter((name) => name !== 'net_raw')) },
      /lacks the rights.*opening an AF_XDP socket: EPERM/,
    ],
    [
      'CAP_IPC_LOCK',
      { through: ['prlimit', '--memlock=65536', ...granting(FOR_XDP.slice(0, -1))] },
      /too little memory may be locked/,
    ],
    ['batched sockets', { transport: 'dgram', through: granting(FOR_XDP) }, /does not work with node:dgram/],
  ] as const)('without %s says why, and serves over sockets', async (_, options, why) => {
    server = await startWired(network, 'xdp: [eth0]', options)
    expect(await refusals()).toEqual([expect.stringMatching(why)])
    expect(capabilitiesOf(server.running.process.pid!)).toEqual(ONLY_ITS_OWN)
    expect(await hasFilter()).toBe(false)
  })

  test('says why it cannot use an interface that is missing, unfit or taken, and serves over sockets', async () => {
    const other = await startWired(network, 'xdp: [eth0]', { listen: () => [`0.0.0.0:${PORT + 1}`] })
    successors.push(other.running.process.pid!)
    await network.server.run(
      'ip link add br0 type bridge; ip link add br1 type bridge; ip link add small master br1 mtu 400 type veth',
    )
    server = await startWired(network, 'xdp: [eth9, lo, br0, br1, eth0, small]')
    expect(await refusals()).toEqual([
      'AF_XDP is not in use on eth9, sockets answer instead if the firewall and rp_filter allow it: there is no such interface; "ip link" lists them',
      expect.stringMatching(/on lo.*not an Ethernet interface/),
      expect.stringMatching(/on br0.*its driver does not support XDP/),
      expect.stringMatching(/on br1.*stacked on other interfaces; name small in server.xdp/),
      expect.stringMatching(/on eth0.*it has another XDP program/),
      expect.stringMatching(/on small.*its MTU is 400; raise it to 560/),
    ])
    await other.stop()
  })
})
