import { createSocket, type Socket as UdpSocket } from 'node:dgram'
import { createServer } from 'node:net'
import {
  CHECK_DEFAULTS,
  type Check,
  createTargetList,
  makeProbeTarget,
  type ProbeTarget,
  PUSH_TIMING,
} from '@windrose/health'
import { startProber } from './prober.ts'
import type { Prober, ProberOptions } from './prober-types.ts'
import { useServers } from './testing/served.ts'

const { listen, serve, close, untilNoSockets } = useServers()
const probers = new Set<Prober>()
const controls = new Set<UdpSocket>()
afterEach(async () => {
  await Promise.all([...probers].map((prober) => prober.stop()))
  probers.clear()
  endControls()
})
function endControls(): void {
  for (const socket of controls) socket.close()
  controls.clear()
}

function start(options: Partial<ProberOptions> = {}): Prober {
  const prober = startProber({
    name: 'here',
    random: () => 0,
    now: Date.now,
    onStateChange: () => undefined,
    ...options,
  })
  probers.add(prober)
  return prober
}

function target(port: number, change: Partial<Check> = {}): ProbeTarget {
  const timing = { intervalMs: 40, timeoutMs: 30_000, rise: 2, fall: 3, jitter: 0 }
  return makeProbeTarget('127.0.0.1', 'ipv4', {
    ...CHECK_DEFAULTS,
    name: 'c',
    type: 'tcp',
    port,
    ...timing,
    ...change,
  } as Check)
}

/** A DNS server that returns each query unchanged. */
async function control(): Promise<string> {
  const socket = createSocket('udp4')
  controls.add(socket)
  socket.on('message', (query, { port, address }) => socket.send(query, port, address))
  await new Promise<void>((resolve) => socket.bind(0, '127.0.0.1', resolve))
  return `127.0.0.1:${socket.address().port}`
}

async function until(happened: () => boolean): Promise<void> {
  const deadline = performance.now() + 50_000
  while (!happened()) {
    if (performance.now() > deadline) throw new Error('nothing happened within 50 s')
    await new Promise((resolve) => setTimeout(resolve, 2))
  }
}

/** `up: connected`, or `(down): connection refused` while the prober is cut off. */
function stateOf(prober: Prober, { id }: ProbeTarget): string {
  const list = createTargetList([id])
  const state = ['none', 'up', 'down', 'failing'][prober.states(list)[0]!]
  return `${prober.isCut ? `(${state})` : state}: ${prober.detail(list.ids[0]!)?.reason}`
}

describe('a prober', () => {
  test('notices when a server is up, dies and comes back, and reports each change', async () => {
    const probed = target(await serve(() => undefined))
    const changes: string[] = []
    const prober = start({ onStateChange: () => changes.push(stateOf(prober, probed)) })
    prober.setTargets([probed], [await control()])
    await until(() => stateOf(prober, probed) === 'up: connected')
    await close()
    await until(() => stateOf(prober, probed) === 'down: connection refused')
    const again = createServer()
    await listen(again, '127.0.0.1', (probed.check as { port: number }).port)
    await until(() => stateOf(prober, probed) === 'up: connected')
    // A counted probe is announced too, and leaves the state as it is.
    const states = changes.filter((state, i) => state !== changes[i - 1])
    expect(states).toEqual(['up: connected', 'failing: connected', 'down: connection refused', 'up: connected'])
  })

  test('a prober that loses its network is cut off but still shows what it sees; a new one continues from its saved state', async () => {
    const outside = await control()
    const probed = target(await serve(() => undefined))
    const prober = start()
    prober.setTargets([probed], [outside])
    await until(() => stateOf(prober, probed) === 'up: connected' && prober.memory()!.control.length === 1)
    endControls()
    await close()
    await until(() => stateOf(prober, probed) === '(down): connection refused')
    const next = start({ memory: JSON.parse(JSON.stringify(prober.memory())) })
    next.setTargets([probed], [outside])
    await until(() => stateOf(next, probed) === '(down): connection refused')
    next.setTargets([probed], [])
    await until(() => stateOf(next, probed) === 'down: connection refused')
  })

  test('reports again as soon as a lost target answers', async () => {
    const probed = target(await serve(() => undefined))
    const prober = start()
    prober.setTargets([probed], [await control()])
    await until(() => stateOf(prober, probed) === 'up: connected' && prober.memory()!.control.length > 0)
    endControls()
    await close()
    await until(() => prober.isCut)
    const again = createServer()
    await listen(again, '127.0.0.1', (probed.check as { port: number }).port)
    await until(() => stateOf(prober, probed) === 'up: connected')
  })

  test('a prober is inconclusive about a target after a pause in which it could have missed the answer', async () => {
    const probed = target(await serve(() => undefined), {
      expect: 'never',
      timeoutMs: 100,
      intervalMs: 60_000,
    } as Partial<Check>)
    const results: string[] = []
    const prober = start({ onResult: (_, { outcome, reason }) => results.push(`${outcome}: ${reason}`) })
    prober.setTargets([probed], [])
    await until(() => prober.stats().running === 1)
    const wakesUpAt = performance.now() + 300
    while (performance.now() < wakesUpAt);
    await until(() => results.length === 1)
    expect(results).toEqual(['inconclusive: the prober was paused or starved of CPU'])
  })

  test('keeps the state of known targets over a reload, and forgets removed ones', async () => {
    const port = await serve(() => undefined)
    const kept = target(port)
    const removed = target(port, { fall: 9 })
    const added = target(port, { send: 'other', initialDelayMs: 60_000 })
    const prober = start()
    prober.setTargets([kept, removed], [])
    await until(() => stateOf(prober, kept) === 'up: connected' && stateOf(prober, removed) === 'up: connected')
    prober.setTargets([kept, added], [])
    expect([kept, removed, added].map((probed) => stateOf(prober, probed))).toEqual([
      'up: connected',
      'none: undefined',
      'none: undefined',
    ])
    expect(prober.stats().targets).toBe(2)
  })

  test('runs only one probe at a time for a server that hangs, and leaves nothing open when it stops', async () => {
    const probed = target(await serve(() => undefined), { expect: 'never' } as Partial<Check>)
    const prober = start()
    prober.setTargets([probed], [])
    await until(() => prober.stats().skipped.still_running > 1)
    expect(prober.stats().running).toBe(1)
    await prober.stop()
    await untilNoSockets()
    expect(prober.stats()).toMatchObject({ targets: 0, running: 0 })
  })

  test('uses the fast interval until the state of the target has changed', async () => {
    const probed = target(await serve(() => undefined), { intervalMs: 60_000, fastIntervalMs: 20 })
    const prober = start({
      memory: { seenUp: [probed.address], control: [], list: createTargetList([probed.id]).hash, words: 'Ag==' },
    })
    prober.setTargets([probed], [])
    expect(stateOf(prober, probed)).toBe('down: undefined')
    await until(() => stateOf(prober, probed) === 'up: connected')
  })

  test('a prober does not probe targets with push checks', () => {
    const prober = start()
    prober.setTargets(
      [makeProbeTarget('127.0.0.1', 'ipv4', { ...PUSH_TIMING, name: 'p', type: 'push', ttlMs: 1000 })],
      [],
    )
    expect(prober.stats().targets).toBe(0)
  })

  test('probes a thousand targets without skipping one', async () => {
    const port = await serve(() => undefined)
    const targets = Array.from({ length: 1000 }, (_, i) => target(port, { intervalMs: 60_000 + i }))
    const prober = start()
    prober.setTargets(targets, [])
    const list = createTargetList(targets.map(({ id }) => id))
    await until(() => prober.states(list).every((state) => state === 1))
    expect(Object.values(prober.stats().skipped)).toEqual([0, 0, 0, 0])
  })
})
