import { Rtype } from '@windrose/dns'
import type { ServerMachine } from '../../host/server-machine.ts'
import { broken, brokenBy, type Exception, KEPT, type Ruling } from '../../ruling.ts'
import { type FaultKind, LOSE_DISK } from '../../world/faults.ts'
import { resolve, transfer } from '../../world/resolver.ts'
import { read } from '../../world/user.ts'
import type { World } from '../../world/world.ts'

/** A record that a caller has set for good. */
export interface StartFact {
  readonly label: string
  readonly qtype: number
  readonly value: string
}

interface Acknowledged extends StartFact {
  readonly at: number
  /** When all servers first answered it. */
  spreadAt?: number
}

export class StartJudge {
  readonly #facts: Acknowledged[] = []
  readonly #hasSecondary: boolean
  readonly #endMs: number

  constructor(hasSecondary: boolean, endMs: number) {
    this.#hasSecondary = hasSecondary
    this.#endMs = endMs
  }

  add(fact: StartFact, at: number): void {
    this.#facts.push({ ...fact, at })
  }

  async judge(world: World): Promise<void> {
    const { now } = world.timeline
    const isCalm = now > this.#endMs - 1000 && world.network.faultsWithin(CALM_MS).length === 0
    const have = new Map(this.#facts.map((fact) => [fact, 0]))
    for (const server of world.servers) {
      const isNew = now - (server.process?.startedAt ?? 0) < NEW_MS
      const copy = this.#hasSecondary && (isNew || isCalm) ? transfer(server) : undefined
      if (this.#hasSecondary && isCalm)
        world.rule('S6 copy', brokenBy(copy === undefined && `${server.name} sends no copy`))
      for (const fact of this.#facts) {
        if (!isNew && !isCalm && fact.spreadAt !== undefined) continue
        const answer = resolve(server, fact.label, fact.qtype)
        if (answer === undefined) continue
        const loss = excuseLoss(world, fact)
        const record = `${fact.label} ${fact.value}`
        const hasIt = answer.records.includes(record)
        if (hasIt && !loss) have.set(fact, have.get(fact)! + 1)
        const mustHave = (isCalm && fact.spreadAt !== undefined) || couldCatchUp(world, server, fact)
        const mayLack = !mustHave && !hasLostIt(world, server, fact)
        const exception = loss || (mayLack && (fact.spreadAt === undefined ? 'ES1' : 'ES2'))
        if (copy !== undefined)
          world.rule(
            'S6 copy',
            exception || brokenBy(!copy.includes(record) && `${server.name} sends a copy without ${record}`),
          )
        world.rule('S6', exception || (hasIt ? KEPT : await judgeLack(world, server, fact, answer.rcode, mustHave)))
      }
    }
    for (const [fact, count] of have) if (count === world.servers.length) fact.spreadAt ??= now
  }
}

/** Only the server was away since the write, and it has had its stores from its start. */
function couldCatchUp({ network }: World, { name, process }: ServerMachine, { at }: Acknowledged): boolean {
  return (
    process!.startedAt > at + SPREAD_MS &&
    network.episodes.every(({ fault, to }) => to < at - CALM_MS || (fault.at === name && RESTARTS.includes(fault.kind)))
  )
}

/** The fleet had the record when the server got an empty disk, and the stores still have it. */
function hasLostIt({ network, layout }: World, { name }: ServerMachine, { spreadAt }: Acknowledged): boolean {
  const { episodes } = network
  const last = episodes.findLast(({ fault: { kind, at } }) => at === name && (kind === 'wiped' || kind === 'restored'))
  if (spreadAt === undefined || last?.fault.kind !== 'wiped' || last.from < spreadAt + SPREAD_MS) return false
  const hasStore = (site: string): boolean => layout.stores.some((store) => store.site === site)
  return !episodes.some(
    ({ fault: { kind, at }, from }) =>
      FORGETS.includes(kind) ||
      (kind === 'burn' && hasStore(at)) ||
      (kind === 'restored' && at === name && from < last.to) ||
      from < spreadAt + SPREAD_MS,
  )
}

/** A challenge has an end: see the subject `instructions`. And what no disk has any more may be gone. */
function excuseLoss({ network, servers }: World, { qtype }: StartFact): Exception | false {
  const has = (kinds: readonly FaultKind[], name?: string): boolean =>
    network.episodes.some(({ fault }) => kinds.includes(fault.kind) && fault.at === (name ?? fault.at))
  if (qtype === Rtype.TXT && has(['clock'])) return 'ES4'
  return servers.every(({ name }) => has(LOSE_DISK, name)) && 'ES3'
}

/** A server that may still lack a record fails the query, and says why. */
async function judgeLack(
  world: World,
  server: ServerMachine,
  fact: StartFact,
  rcode: string,
  mustHave: boolean,
): Promise<Ruling> {
  const said = `${server.name} answers ${rcode.replace('NOERROR', 'NODATA')} for ${fact.label}`
  if (mustHave || rcode !== 'SERVFAIL') return broken(`${said}, which has ${fact.value}`)
  const ready = await read(world, server, 'GET /readyz')
  const status = await read(world, server, 'GET /api/v1/status')
  const saysWhy = ready?.status === 503 && JSON.stringify(status?.body).includes('fleet_not_heard')
  return brokenBy(!saysWhy && `${said}, and /readyz or status does not say why`)
}

const RESTARTS: readonly FaultKind[] = ['wiped', 'restored', 'stopped', 'killed']
const FORGETS: readonly FaultKind[] = ['emptied', 'old', 'frozen']
/** A write is in all stores after this time. */
const SPREAD_MS = 4000
const CALM_MS = 30_000
/** A server is watched for so long after its start. */
const NEW_MS = 30_000
