import { connectivityOf, hasHad, type SourceMoment } from '../../evidence/connectivity.ts'
import { formatTimelineTime, type SimulatedHistory } from '../../history.ts'
import type { SimulatedProcess } from '../../host/process.ts'
import type { ServerMachine } from '../../host/server-machine.ts'
import { broken, brokenBy, type Exception, isException, KEPT, type Ruling } from '../../ruling.ts'
import { ask, type ClientAnswer, formatAnswer, read } from '../../world/user.ts'
import { Checks } from './checks.ts'
import { type Claim, GRACE_MS, type SourcedPool, type SourceOwner } from './pool.ts'

/** Adds the judge of an owner's pool. `ownerOf` may ask the checks too. */
export function addJudge(
  history: SimulatedHistory,
  pool: SourcedPool,
  ownerOf: (checks: Checks) => Omit<SourceOwner, 'pool'>,
): void {
  const checks = new Checks(pool)
  const owner = { pool, ...ownerOf(checks) }
  const watches = new Map<SimulatedProcess, Watch>()
  const hearing = connectivityOf(history)
  history.judges.push(async (world) => {
    const moment = { world, hearing, now: world.timeline.now }
    checks.observe(moment)
    owner.observe(moment)
    for (const server of world.servers) {
      const { process, name } = server
      if (process === undefined) continue
      // S5 lets a wrong clock act on its own server while it is wrong. A starved server does everything late.
      if (hasHad(world, 'clock', name, RECOVERY_MS) || hasHad(world, 'starved', name, RECOVERY_MS)) {
        watches.delete(process)
        world.rule('S1', hasHad(world, 'clock', name, RECOVERY_MS) ? 'ES4' : 'EH2')
        // Owners remember what a server has had to list.
        for (const address of [...pool.living, ...pool.dead]) owner.claim(moment, server, address)
        continue
      }
      const answer = ask(world, server, pool.name)
      if (answer === undefined) continue
      // ES2: a server with an empty disk that has not heard its fleet knows nothing. S6 has a judge of its own.
      if (answer.rcode === 'SERVFAIL' && Number.isFinite(hearing.forgotAt)) {
        world.rule('S1', 'ES2')
        continue
      }
      await watches
        .getOrInsertComputed(process, () => new Watch(owner, checks, server, history.settings.rampMs ?? 0))
        .judge(moment, answer)
    }
  })
}

const RECOVERY_MS = 4000
/** A new endpoint has had its first probes. */
const FIRST_CHECK_MS = 6000
/** Timers of a server are not exact. */
const SLACK_MS = 2000
const FAILING_MS = 300_000
const STATUS_MS = 10_000

/** Holds the answers of one process for one pool against the claims of its owner. */
class Watch {
  readonly #owner: SourceOwner
  readonly #checks: Checks
  readonly #server: ServerMachine
  readonly #rampMs: number
  readonly #claims = new Map<string, { readonly claim: Claim | Exception; readonly since: number }>()
  /** When each address was last listed and up. */
  readonly #servedAt = new Map<string, number>()
  /** When each address was last up, and answered as a last resort. */
  readonly #heldAt = new Map<string, number>()
  readonly #askedAt = new Map<string, number>()
  #lastResortSince = Number.POSITIVE_INFINITY

  constructor(owner: SourceOwner, checks: Checks, server: ServerMachine, rampMs: number) {
    this.#rampMs = rampMs
    this.#owner = owner
    this.#checks = checks
    this.#server = server
  }

  async judge(moment: SourceMoment, answer: ClientAnswer): Promise<void> {
    const { world, now } = moment
    const { pool } = this.#owner
    for (const address of [...pool.living, ...pool.dead]) {
      const claim = this.#owner.claim(moment, this.#server, address)
      const last = this.#claims.get(address)
      if (last === undefined || last.claim !== claim) this.#claims.set(address, { claim, since: now })
    }
    const isListed = (address: string): boolean => this.#claims.get(address)!.claim === 'listed'
    if (pool.dead.some(isListed) && !pool.living.some(isListed))
      world.outside.deadListedAt.set(`${pool.name}/${pool.site}`, now)
    if (pool.fixed !== undefined && !this.#claims.has(pool.fixed))
      this.#claims.set(pool.fixed, { claim: 'listed', since: now })
    const serving = this.#claims
      .keys()
      .filter((address) => this.#mustServe(address, now))
      .toArray()
    for (const address of serving) this.#servedAt.set(address, now)
    for (const [address, { claim }] of this.#claims) {
      if (claim !== 'lapsed') this.#heldAt.delete(address)
      else if (answer.addresses.includes(address) && this.#checks.upSince(address) <= now)
        this.#heldAt.set(address, now)
    }
    const breaks: Breaks = (why) =>
      broken(`${this.#server.name} answers ${formatAnswer(answer)} for ${pool.name}, although ${why}`)

    // Each address is a sample: of S1 if its owner wants it, and of S3 if not. The fixed one belongs to no source.
    for (const address of new Set([...this.#claims.keys(), ...answer.addresses])) {
      const claim = this.#claims.get(address)?.claim ?? 'removed'
      const isAnswered = answer.addresses.includes(address)
      if (address === pool.fixed) continue
      if (isException(claim)) world.rule('S1', claim)
      else if (claim !== 'listed')
        world.rule('S3', isAnswered ? this.#judgeUnwanted(address, serving, now, breaks) : KEPT)
      else if (serving.includes(address))
        world.rule('S1', isAnswered ? KEPT : breaks(`${address} is up, and its owner wants it`))
      else if (world.network.isUp(address)) world.rule('S1', 'ES16')
    }
    const saviour = this.#findSaviour(now)
    if (saviour !== undefined) world.rule('S2', judgeSaved(moment, pool, answer, saviour, breaks))

    const lapsed = answer.addresses.find((address) => this.#claims.get(address)?.claim === 'lapsed')
    this.#lastResortSince = lapsed === undefined ? Number.POSITIVE_INFINITY : Math.min(this.#lastResortSince, now)
    if (now - this.#lastResortSince > 2 * SLACK_MS)
      await this.#demand(moment, 'lapsed_endpoints_answered', `it answers ${lapsed}, whose lease has ended`)
    const failure = this.#owner.failure?.(moment, this.#server, answer.addresses)
    if (failure !== undefined) await this.#demand(moment, 'source_failing', failure)
  }

  #mustServe(address: string, now: number): boolean {
    const { claim, since } = this.#claims.get(address)!
    if (claim !== 'listed' || this.#checks.upSince(address) > now) return false
    return now - since >= this.#rampMs + (this.#owner.pool.isChecked ? FIRST_CHECK_MS : 0)
  }

  /** S3, for an address that is in the answer although its owner does not list it. */
  #judgeUnwanted(address: string, serving: readonly string[], now: number, breaks: Breaks): Ruling {
    const { standby, isChecked } = this.#owner.pool
    if (address === standby) return serving.length > 0 ? breaks(`${address} is of a later priority`) : KEPT
    const { claim, since } = this.#claims.get(address) ?? { claim: 'removed', since: 0 }
    if (claim === 'removed') return breaks(`${address} is not wanted by its owner`)
    if (claim === 'lapsed')
      return isChecked && serving.length === 0 ? 'ES10' : breaks(`${address} has no lease any more`)
    if (now - since > GRACE_MS + SLACK_MS)
      return breaks(`${address} was dropped before ${formatTimelineTime(since)}, and its grace period is over`)
    const isAllUp = this.#claims
      .entries()
      .every(([other, { claim }]) => claim === 'dropped' || claim === 'removed' || serving.includes(other))
    const isCalm = isAllUp && serving.length > 0 && this.#owner.mayBeSudden?.(address) === false
    return isCalm && now - since > SLACK_MS
      ? breaks(`${address} was dropped from a list whose other endpoints are up`)
      : 'ES11'
  }

  /** An address that must give the client a healthy endpoint, unless another one does. */
  #findSaviour(now: number): string | undefined {
    const { pool } = this.#owner
    for (const [address, at] of this.#servedAt) {
      if (address === pool.fixed) continue
      const upSince = this.#checks.upSince(address)
      // C5: a last resort outlasts a failure of less than five minutes.
      const hasOutlasted =
        upSince <= now && upSince - (this.#heldAt.get(address) ?? Number.NEGATIVE_INFINITY) < FAILING_MS
      if ((upSince <= at || hasOutlasted) && now < this.#owner.savesUntil(address, at) - SLACK_MS) return address
    }
    return undefined
  }

  /** Status costs much, so it is read seldom. */
  async #demand({ world, now }: SourceMoment, kind: string, why: string): Promise<void> {
    if (now - (this.#askedAt.get(kind) ?? -STATUS_MS) < STATUS_MS) return
    this.#askedAt.set(kind, now)
    const { name } = this.#owner.pool
    const problems = (await read(world, this.#server, 'GET /api/v1/status'))?.body.problems
    if (problems === undefined) return
    const isNamed = problems.some(
      (problem) => problem.kind === kind && `${problem.subject} ${problem.message}`.includes(name),
    )
    world.rule(
      'S10',
      brokenBy(!isNamed && `${this.#server.name} has no problem ${kind} that names ${name}, although ${why}`),
    )
  }
}

type Breaks = (why: string) => Ruling

function judgeSaved(
  { world }: SourceMoment,
  pool: SourcedPool,
  { addresses }: ClientAnswer,
  saviour: string,
  breaks: Breaks,
): Ruling {
  // To such a machine the dead addresses are up.
  if (world.network.episodes.some(({ fault }) => fault.kind === 'flatterer')) return 'EH4'
  const isServed = addresses.some((address) => !pool.isChecked || !pool.dead.includes(address))
  return isServed ? KEPT : breaks(`${saviour} is up, and nobody has removed it by name or with force`)
}
