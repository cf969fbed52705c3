import { CHECK_DEFAULTS, findFront, isUpState, makeProbeTarget, OWN_HOST, TargetState } from '@windrose/health'
import { startProber } from './prober.ts'
import { millisecondClock } from './testing/watched-site.ts'

const TIMING = { intervalMs: 5000, timeoutMs: 2500, fastIntervalMs: 1000, downAfterMs: 2000, keepConnectionMs: 600_000 }
const WELL = { outcome: 'success', reason: 'status 200', afterMs: 10 }
const ERRING = { outcome: 'failure', reason: 'status 502', afterMs: 10 }
const HUNG = { outcome: 'failure', reason: 'no answer', afterMs: 2500 }
const REFUSED = { outcome: 'failure', reason: 'connection refused', kind: 'closed', afterMs: 1 }
const SILENT = { outcome: 'failure', reason: 'connection timed out', kind: 'silent', afterMs: 2500 }

/** A prober that has watched so many applications behind one proxy for 20 s. `respond` gets the number of the one that is asked. */
async function watchProxy(count, { timing, memory, renewalsPerSecond, respond = () => WELL } = {}) {
  const clock = millisecondClock()
  const check = { ...CHECK_DEFAULTS, name: 'web', type: 'https', port: 443, ...TIMING, ...timing }
  const applications = Array.from({ length: count }, (_, number) =>
    makeProbeTarget('192.0.2.1', 'ipv4', {
      ...check,
      application: `${number}`,
      impliedHosts: [`app${number}`, OWN_HOST],
    }),
  )
  const list = { ids: applications.map(({ id }) => id) }
  const world = { respond, requests: [], connections: 0, fallen: new Set() }
  const probe = async (target, _surroundings, _signal, { onConnect, reuse }) => {
    const number = Number(target.check.application ?? 0)
    const { afterMs, ...result } = world.respond(number, clock.monotonicMs())
    if (reuse?.idle !== undefined && reuse.idle.number !== number) throw new Error('the certificate is of another name')
    world.requests.push(number)
    world.connections += Number(reuse?.idle === undefined)
    if (reuse?.idle === undefined && result.kind === undefined) queueMicrotask(() => onConnect?.())
    await new Promise((resolve) => clock.after(afterMs, resolve))
    if (reuse !== undefined && afterMs === 10) reuse.left = reuse.idle ?? { isOpen: true, number, close() {} }
    return { degraded: false, ...result, durationMs: afterMs }
  }
  const onObservation = (id, { state }) => {
    if (state === TargetState.down && list.ids.includes(id)) world.fallen.add(list.ids.indexOf(id))
  }
  const options = { name: 'ns1', descriptors: 20_000, random: () => 0.5, now: clock.wallMs, memory, onObservation }
  const prober = startProber({ ...options, onStateChange() {} }, { clock, probe, renewalsPerSecond })
  const setTargets = (targets) => prober.setTargets([...targets, findFront(targets[0])], [])
  setTargets(applications)
  await clock.advance(20_000)
  const listDown = () =>
    [...prober.states(list).entries()].flatMap(([number, state]) => (isUpState(state) ? [] : number))
  return Object.assign(world, {
    ...{ prober, applications, listDown, setTargets },
    async pass(ms) {
      Object.assign(world, { requests: [], connections: 0 })
      await clock.advance(ms)
    },
    async msUntil(isReached) {
      let ms = 0
      for (; ms < 600_000 && !isReached(); ms += 100) await clock.advance(100)
      return ms
    },
  })
}

const failOnly = (numbers, failure) => (number) => (numbers.includes(number) ? failure : WELL)

test('a thousand applications cost as many requests and connections as one, and take turns', async () => {
  const single = await watchProxy(1)
  const many = await watchProxy(1000)
  for (const proxy of [single, many]) await proxy.pass(100_000)
  expect(many.listDown()).toEqual([])
  expect([many.requests.length, many.connections]).toEqual([single.requests.length, single.connections])
  expect(new Set(many.requests).size).toBe(20)
})

test('a kept TLS connection asks for no other name', async () => {
  const proxy = await watchProxy(3, { renewalsPerSecond: 1 / 20, timing: { keepConnectionMs: 20_000 } })
  await proxy.pass(200_000)
  expect(proxy.connections).toBeLessThan(proxy.requests.length / 2)
  expect(new Set(proxy.requests).size).toBe(3)
})

describe.each([2, 12])('with %i applications', (count) => {
  test.each([
    ['an error', ERRING, {}],
    ['a timeout', HUNG, {}],
    ['an error, without follow-ups', ERRING, { downAfterMs: undefined, fall: 1 }],
  ])('%s takes down only the one that has it, until that passes again', async (_, failure, timing) => {
    const proxy = await watchProxy(count, { timing })
    proxy.respond = failOnly([1], failure)
    expect(await proxy.msUntil(() => proxy.listDown().length > 0)).toBeLessThanOrEqual(count * 5000 + 8000)
    await proxy.pass(20_000)
    await proxy.pass(200_000)
    expect([proxy.listDown(), [...proxy.fallen]]).toEqual([[1], [1]])
    expect(proxy.requests.length).toBeLessThanOrEqual(1.5 * 40)
    proxy.respond = () => WELL
    expect(await proxy.msUntil(() => proxy.listDown().length === 0)).toBeLessThanOrEqual(15_000)
    await proxy.pass(300_000)
    await proxy.pass(100_000)
    expect(proxy.requests.length).toBe(20)
  })

  test.each([
    ['an error', ERRING],
    ['a timeout', HUNG],
    ['a refusal', REFUSED],
    ['silence', SILENT],
  ])('%s of all takes all down and up as soon as a single one', async (_, failure) => {
    const measure = async (applications) => {
      const proxy = await watchProxy(applications)
      proxy.respond = () => failure
      const downMs = await proxy.msUntil(() => proxy.listDown().length === applications)
      await proxy.pass(60_000 - downMs)
      expect(proxy.listDown()).toHaveLength(applications)
      proxy.respond = () => WELL
      const upMs = await proxy.msUntil(() => proxy.listDown().length === 0)
      await proxy.pass(10_000)
      expect(proxy.listDown()).toEqual([])
      return { downMs, upMs }
    }
    const single = await measure(1)
    const many = await measure(count)
    expect(many.downMs).toBeLessThanOrEqual(single.downMs + 200)
    expect(many.upMs).toBeLessThanOrEqual(single.upMs + 200)
  })

  test('one that fails every second request is unreliable alone', async () => {
    const proxy = await watchProxy(count)
    let requests = 0
    proxy.respond = (number) => (number === 1 && requests++ % 2 === 0 ? ERRING : WELL)
    await proxy.pass(240_000)
    expect(proxy.prober.unreliable()).toEqual([proxy.applications[1].id])
  })

  test('all are unreliable if all fail now and then', async () => {
    const proxy = await watchProxy(count)
    let requests = 0
    proxy.respond = () => (requests++ % 3 === 0 ? ERRING : WELL)
    await proxy.pass(300_000)
    expect(proxy.prober.unreliable()).toEqual(expect.arrayContaining(proxy.applications.map(({ id }) => id)))
  })
})

test('applications that die one after the other make no other one unreliable', async () => {
  const proxy = await watchProxy(40)
  const dead = [5, 6, 7, 12, 15, 18, 21, 24, 27, 30]
  proxy.respond = failOnly(dead, ERRING)
  await proxy.pass(450_000)
  expect([proxy.listDown(), proxy.fallen.size]).toEqual([dead, dead.length])
  const healthy = proxy.applications.filter((_, number) => !dead.includes(number))
  expect(healthy.filter(({ id }) => proxy.prober.detail(id).failedPercent > 0)).toEqual([])
})

test('one that is still dead after an outage of the proxy stays down', async () => {
  const proxy = await watchProxy(3)
  proxy.respond = () => REFUSED
  await proxy.pass(30_000)
  proxy.respond = failOnly([2], ERRING)
  expect(await proxy.msUntil(() => proxy.listDown().length < 3)).toBeLessThanOrEqual(15_000)
  expect(proxy.listDown()).toEqual([2])
})

test('a refusal also counts for one that is examined', async () => {
  const proxy = await watchProxy(3)
  proxy.prober.hearDoubts([`??${proxy.applications[0].id}`, `??${proxy.applications[1].id}`])
  await proxy.pass(100)
  proxy.respond = () => REFUSED
  expect(await proxy.msUntil(() => proxy.listDown().length === 3)).toBeLessThanOrEqual(7500)
})

test('the doubt of another place brings a turn forward, but not a thousand', async () => {
  const proxy = await watchProxy(1000)
  proxy.respond = failOnly([900], ERRING)
  proxy.prober.hearDoubts([proxy.applications[900].id])
  expect(await proxy.msUntil(() => proxy.listDown().length > 0)).toBeLessThanOrEqual(3000)
  proxy.prober.hearDoubts(proxy.applications.flatMap(({ id }) => [id, `??${id}`]))
  await proxy.pass(5000)
  expect(proxy.requests.length).toBeLessThanOrEqual(30)
})

test('a warning belongs to its application', async () => {
  const expiring = { ...WELL, reason: 'the certificate expires', degraded: true, isExpiring: true }
  const { prober, applications, pass } = await watchProxy(2, { respond: failOnly([1], expiring) })
  for (let turn = 0; turn < 2; turn++) {
    await pass(5000)
    expect(applications.map(({ id }) => prober.detail(id).isExpiring)).toEqual([undefined, true])
  }
})

test('a dead application stays down across a restart and a change of timing', async () => {
  const respond = failOnly([25], ERRING)
  const first = await watchProxy(30, { respond })
  await first.pass(150_000)
  const proxy = await watchProxy(30, { respond, memory: first.prober.memory() })
  expect(proxy.listDown()).toEqual([25])
  const slower = proxy.applications.map(({ address, check }) =>
    makeProbeTarget(address, 'ipv4', { ...check, intervalMs: 6000 }),
  )
  proxy.setTargets(slower)
  for (const ms of [0, 30_000]) {
    await proxy.pass(ms)
    const states = proxy.prober.states({ ids: slower.map(({ id }) => id) })
    expect([...states]).toEqual(slower.map((_, number) => (number === 25 ? TargetState.down : TargetState.up)))
  }
})

test.each([
  ['hang', HUNG, WELL],
  ['fail while another is examined', ERRING, { ...ERRING, isRateLimited: true }],
])('neighbours in turn that %s take no healthy application down', async (_, failure, ofFirst) => {
  const proxy = await watchProxy(20, { respond: failOnly([1], ofFirst) })
  const dead = [8, 9, 10, 11, 12, 13]
  proxy.respond = (number) => (dead.includes(number) ? failure : number === 1 ? ofFirst : WELL)
  await proxy.pass(600_000)
  expect([proxy.listDown(), proxy.fallen.size]).toEqual([dead, dead.length])
})

test('dead applications do not use up a limit that the healthy ones need', async () => {
  const proxy = await watchProxy(8)
  let fullAt = 0
  proxy.respond = (number, now) => {
    if (fullAt - now > 5 * 2500) return { ...ERRING, serverError: 503 }
    fullAt = Math.max(fullAt, now) + 2500
    return number % 2 === 1 ? { ...ERRING, serverError: 502 } : WELL
  }
  await proxy.pass(400_000)
  expect([proxy.listDown(), proxy.fallen.size]).toEqual([[1, 3, 5, 7], 4])
})

test('applications that hang do not delay the return of the others after an outage', async () => {
  const proxy = await watchProxy(8)
  proxy.respond = failOnly([4, 5, 6, 7], HUNG)
  await proxy.msUntil(() => proxy.listDown().length === 4)
  proxy.respond = () => REFUSED
  await proxy.pass(15_000)
  proxy.respond = () => WELL
  expect(await proxy.msUntil(() => proxy.listDown().length <= 4)).toBeLessThanOrEqual(10_000)
  expect(await proxy.msUntil(() => proxy.listDown().length === 0)).toBeLessThanOrEqual(30_000)
})

test('many applications that are repaired together return together', async () => {
  const proxy = await watchProxy(60)
  proxy.respond = (number) => (number % 2 === 1 ? ERRING : WELL)
  await proxy.pass(700_000)
  expect(proxy.listDown()).toHaveLength(30)
  proxy.respond = () => WELL
  expect(await proxy.msUntil(() => proxy.listDown().length === 0)).toBeLessThanOrEqual(90_000)
})

test('a dead application that a source removes and adds again is not up, and a new one gets the next turn', async () => {
  const proxy = await watchProxy(30, { respond: failOnly([25], ERRING) })
  await proxy.pass(150_000)
  const dead = proxy.applications[25]
  const healthy = proxy.applications[3]
  proxy.prober.changeTargets([], [dead.id, healthy.id])
  proxy.prober.changeTargets([dead, healthy], [])
  expect(proxy.listDown()).toEqual([25])
  await proxy.pass(5000)
  expect([proxy.listDown(), proxy.requests.includes(3)]).toEqual([[25], true])
})

test('one error among a thousand applications leaves room in the list of counts', async () => {
  const proxy = await watchProxy(1000)
  let requests = 0
  proxy.respond = () => (requests++ === 0 ? ERRING : WELL)
  await proxy.pass(15_000)
  expect(Object.keys(proxy.prober.sampled())).toHaveLength(2)
})
