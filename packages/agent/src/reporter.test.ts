import { CHECK_DEFAULTS, type Check, makeProbeTarget, type ProbeTarget, TargetState } from '@windrose/health'
import fc from 'fast-check'
import { ControlRounds } from './control-rounds.ts'
import { Reporter } from './reporter.ts'

const INTERVAL_MS = 1000
const CONTROL = ['192.0.2.53:53', '[2001:db8::53]:53', '198.51.100.53:53', '203.0.113.53:53']

function target(address: string, change: Partial<Check> = {}): ProbeTarget {
  const check = { ...CHECK_DEFAULTS, name: 'c', type: 'tcp', port: 80, timeoutMs: 500, rise: 2, fall: 3, ...change }
  return makeProbeTarget(address, 'ipv4', check as Check)
}

const a = target('192.0.2.1')
const b = target('192.0.2.2')

/** A reporter with a clock, and a network that can be switched off. Each round probes every target once, a second apart. */
class Place {
  now = 0
  isOnline = true
  /** Control servers that answer while the network works. */
  answering: readonly string[]
  readonly dead = new Set<string>()
  readonly rounds: { readonly at: number; readonly asked: readonly string[] }[] = []
  readonly reporter = new Reporter()
  targets: readonly ProbeTarget[] = []

  constructor(control: readonly string[] = CONTROL, answering = control) {
    this.answering = answering
    this.probe([a, b], control)
    this.ask()
  }

  probe(targets: readonly ProbeTarget[], control: readonly string[] = CONTROL): void {
    this.targets = targets
    this.reporter.setTargets(targets, control, this.now)
  }

  review(times = 1): void {
    for (let i = 0; i < times; i++) {
      this.now += INTERVAL_MS
      for (const probed of this.targets) {
        const outcome = this.isOnline && !this.dead.has(probed.address) ? 'success' : 'failure'
        this.reporter.take(probed, { outcome, kind: 'silent', durationMs: 1 }, this.now)
        this.ask()
      }
      this.ask()
    }
  }

  ask(): void {
    const asked = this.reporter.beginRound(this.now)
    if (asked.length === 0) return
    this.rounds.push({ at: this.now, asked })
    this.reporter.endRound(
      this.isOnline ? asked.find((control) => this.answering.includes(control)) : undefined,
      this.now,
    )
  }

  /** `U` up, `D` down, `f` failing, `.` unknown; in brackets while cut off. */
  get states(): string {
    const states = this.targets.map(({ id }) => '.UDf'[this.reporter.stateOf(id)]).join('')
    return this.reporter.isCut ? `(${states})` : states
  }
}

describe('a witness', () => {
  test('reports an endpoint as down if it fails while a control server answers', () => {
    const place = new Place()
    place.review()
    place.dead.add(a.address)
    place.review(2)
    expect(place.states).toBe('fU')
    place.review()
    expect(place.states).toBe('DU')
    place.dead.clear()
    place.review(2)
    expect(place.states).toBe('UU')
  })

  test('a reporter is cut off when no control server answers, and must see every failure again when one does', () => {
    const place = new Place()
    place.review()
    place.dead.add(a.address)
    place.review(3)
    place.isOnline = false
    place.review(12)
    expect(place.states).toBe('(DD)')
    place.isOnline = true
    place.review(14)
    expect(place.states).toBe('DU')
    expect(place.reporter.isCut).toBe(false)
  })

  test('forgets what it saw while it was cut off as soon as the network works again', () => {
    const place = new Place()
    place.review()
    place.isOnline = false
    place.review(3)
    expect(place.states).toBe('(DD)')
    place.now += 10_000
    place.isOnline = true
    place.ask()
    expect(place.states).toBe('..')
    // This probe started while the network was down.
    place.reporter.take(a, { outcome: 'failure', durationMs: 400 }, place.now + 300)
    for (const at of [1000, 2000]) place.reporter.take(a, { outcome: 'failure', durationMs: 1 }, place.now + at)
    place.now += 3000
    place.ask()
    // With that probe there would be three failures, and a control server has answered.
    expect(place.states).toBe('..')
  })

  test('reports an endpoint as down only after a control server answered later than the first failure', () => {
    const reporter = new Reporter({ seenUp: [a.address], control: CONTROL, list: '', words: '' })
    reporter.setTargets([a], CONTROL, 0)
    reporter.take(a, { outcome: 'success', durationMs: 1 }, 0)
    for (const at of [1000, 2000, 3000]) reporter.take(a, { outcome: 'failure', durationMs: 1 }, at)
    expect(reporter.stateOf(a.id)).toBe(TargetState.failing)
    const [asked] = reporter.beginRound(3000)
    reporter.endRound(asked, 3010)
    expect(reporter.stateOf(a.id)).toBe(TargetState.down)
  })

  test('queries control servers at once when a target starts to fail, then every 20 s while it is down, and otherwise not at all', () => {
    const place = new Place()
    place.review(100)
    // The first query shows which control servers answer.
    expect(place.rounds).toEqual([{ at: 0, asked: CONTROL.slice(0, 3) }])
    place.dead.add(a.address)
    place.review(31)
    expect(place.rounds.slice(1).map(({ at }) => at)).toEqual([101_000, 121_000])
    place.dead.clear()
    place.review(100)
    expect(place.rounds).toHaveLength(3)
  })

  test('queries control servers once in 10 s on average, however often endpoints fail', () => {
    const place = new Place()
    for (let i = 0; i < 1000; i++) {
      place.review()
      place.dead.add(a.address)
      place.review()
      place.dead.clear()
    }
    expect(place.rounds.length).toBeGreaterThan(250)
    expect(place.rounds.length).toBeLessThanOrEqual(301)
  })

  test('queries first the control servers that answer, and tries others when one is silent', () => {
    const place = new Place()
    place.review()
    place.dead.add(a.address)
    place.answering = CONTROL.slice(1)
    place.review(25)
    expect(place.rounds.map(({ asked }) => asked[0])).toEqual([CONTROL[0], CONTROL[0], CONTROL[1]])
    expect(place.states).toBe('DU')
  })

  test('assumes that its network works if no control server has ever answered, as behind a firewall that blocks DNS', () => {
    const place = new Place(CONTROL, [])
    place.review()
    place.dead.add(a.address)
    place.review(3)
    expect(place.states).toBe('DU')
  })

  test('never reports an endpoint as down that it has not seen up, and queries no control server about it', () => {
    const place = new Place()
    place.dead.add(a.address)
    place.review(50)
    expect(place.states).toBe('.U')
    expect(place.rounds).toHaveLength(1)
  })

  test('reports an endpoint as down that was up before its check was changed to one that never succeeds', () => {
    const place = new Place()
    place.review()
    const edited = target(a.address, { port: 81 } as Partial<Check>)
    place.probe([edited, b])
    place.dead.add(a.address)
    expect(place.states).toBe('.U')
    place.review(3)
    expect(place.states).toBe('DU')
  })

  test('trusts no "up" from before a restart, and reports "down" again when a control server has answered', () => {
    const place = new Place()
    place.review()
    place.dead.add(a.address)
    place.review(3)
    const memory = JSON.parse(JSON.stringify(place.reporter.memory()))
    const again = new Reporter(memory)
    again.setTargets([b, a], CONTROL, 0)
    expect([again.stateOf(a.id), again.stateOf(b.id)]).toEqual([TargetState.none, TargetState.none])
    again.endRound(again.beginRound(0)[0], 10)
    expect([again.stateOf(a.id), again.stateOf(b.id)]).toEqual([TargetState.down, TargetState.none])
    const offline = new Reporter(memory)
    offline.setTargets([a, b], CONTROL, 0)
    offline.beginRound(0)
    offline.endRound(undefined, 3000)
    expect(offline.isCut).toBe(true)
  })

  test('a reporter without control servers assumes that its network works, also if they are removed while it is cut off', () => {
    const place = new Place([])
    place.review()
    place.isOnline = false
    place.review(3)
    expect(place.states).toBe('DD')
    expect(place.rounds).toEqual([])
    const cut = new Place()
    cut.review()
    cut.isOnline = false
    cut.review(12)
    expect(cut.states).toBe('(DD)')
    cut.probe([a, b], [])
    expect(cut.states).toBe('..')
  })

  test('keeps the state of targets when control servers are configured', () => {
    const place = new Place([])
    place.review()
    place.dead.add(a.address)
    place.review(3)
    place.probe([a, b])
    expect(place.states).toBe('DU')
  })

  test('never reports a healthy endpoint as down, however often its network fails and recovers', async () => {
    const spans = fc.array(fc.tuple(fc.integer({ min: 1, max: 30 }), fc.integer({ min: 1, max: 30 })), { maxLength: 8 })
    await fc.assert(
      fc.property(spans, (history) => {
        const place = new Place()
        place.review()
        for (const [away, back] of history) {
          for (let second = 0; second < away + back; second++) {
            place.isOnline = second >= away
            place.review()
            if (!place.reporter.isCut && place.states.includes('D')) return false
          }
        }
        return true
      }),
    )
  })
})

describe('a witness that is cut off', () => {
  const own = target('192.0.2.3')
  function cutOff(targets: readonly ProbeTarget[]) {
    const place = new Place()
    place.probe(targets)
    place.review(2)
    place.isOnline = false
    const take = (probed: ProbeTarget, outcome: 'success' | 'failure', times = 1) => {
      for (let i = 0; i < times; i++) {
        place.now += 100
        place.reporter.take(probed, { outcome, durationMs: 1 }, place.now)
      }
      place.ask()
    }
    place.now += 1000
    take(a, 'failure')
    expect(place.reporter.isCut).toBe(true)
    return { place, take, states: () => targets.map(({ id }) => place.reporter.stateOf(id)) }
  }

  test('shows "up" only for what has answered since, and "down" only when it knows about all targets', () => {
    const { take, states } = cutOff([a, b, own])
    expect(states()).toEqual([TargetState.none, TargetState.none, TargetState.none])
    take(own, 'success')
    take(a, 'failure', 2)
    expect(states()).toEqual([TargetState.none, TargetState.none, TargetState.up])
    take(b, 'failure', 3)
    expect(states()).toEqual([TargetState.down, TargetState.down, TargetState.up])
  })

  test('does not wait for a much slower check', () => {
    const fast = target(a.address, { intervalMs: 1000 })
    const { place, take, states } = cutOff([a, fast])
    take(fast, 'failure', 3)
    expect(states()).toEqual([TargetState.none, TargetState.none])
    place.now += 3500
    take(fast, 'failure')
    expect(states()).toEqual([TargetState.none, TargetState.down])
  })
})

test('a probe that was under way while the own network returned confirms no failure', () => {
  const reporter = new Reporter({ seenUp: [a.address], control: CONTROL, list: '', words: '' })
  reporter.setTargets([a], CONTROL, 0)
  // No round ends meanwhile, as on a machine that is too busy.
  for (let now = 1000; now <= 9000; now += 1000) reporter.take(a, { outcome: 'failure', durationMs: 500 }, now)
  reporter.endRound(reporter.beginRound(9800)[0], 9800)
  reporter.take(a, { outcome: 'failure', durationMs: 500 }, 10_000)
  expect(reporter.stateOf(a.id)).toBe(TargetState.none)
  reporter.take(a, { outcome: 'failure', durationMs: 500 }, 11_000)
  expect(reporter.stateOf(a.id)).toBe(TargetState.down)
})

test('a target that was up before a restart and fails after it is probed at the fast interval; one that never worked is not', () => {
  const reporter = new Reporter({ seenUp: [a.address], control: [], list: '', words: '' })
  reporter.setTargets([a, b], [], 0)
  for (const probed of [a, b]) reporter.take(probed, { outcome: 'failure', durationMs: 1 }, 1)
  expect([a, b].map(({ id }) => reporter.isInTransition(id))).toEqual([true, false])
})

test('an endpoint that restarts beside a reporter that is cut off does not end the cut, but makes it ask at once', () => {
  const place = new Place()
  const { reporter } = place
  place.review()
  place.isOnline = false
  place.review(3)
  reporter.take(a, { outcome: 'failure', kind: 'closed', durationMs: 1 }, place.now + 100)
  expect(reporter.beginRound(place.now + 100)).toEqual([])
  reporter.take(a, { outcome: 'success', durationMs: 1 }, place.now + 200)
  expect([reporter.isCut, reporter.beginRound(place.now + 200)]).toEqual([true, expect.arrayContaining([CONTROL[0]])])
})

test('an unreachable endpoint that answers again ends the cut, until the control servers fail to confirm that', () => {
  const place = new Place()
  const { reporter } = place
  place.review()
  place.isOnline = false
  place.review(3)
  const begin = jest.spyOn(ControlRounds.prototype, 'begin')
  reporter.take(a, { outcome: 'success', durationMs: 1 }, place.now + 200)
  expect([reporter.isCut, reporter.beginRound(place.now + 200)]).toEqual([false, expect.arrayContaining([CONTROL[0]])])
  // Only this need has a round when the budget is used up.
  expect(begin).toHaveBeenLastCalledWith('verdict', place.now + 200)
  begin.mockRestore()
  reporter.endRound(undefined, place.now + 3200)
  expect(reporter.isCut).toBe(true)
})

test('the network is untested from when there are control servers until one has answered', () => {
  const reporter = new Reporter()
  const seen = [reporter.isUntested]
  reporter.setTargets([a], CONTROL, 0)
  for (const [round, answered] of [undefined, CONTROL[0]].entries()) {
    reporter.beginRound(round * 600_000)
    reporter.endRound(answered, round * 600_000)
    seen.push(reporter.isUntested)
  }
  expect(seen).toEqual([false, true, false])
})
