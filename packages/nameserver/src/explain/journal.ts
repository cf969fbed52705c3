import type { Name } from '@windrose/dns'
import type { Prefix } from '@windrose/ip'
import type { ClientClass, Cohort, Decision, Family, Service } from '@windrose/steering'
import { APEX, Found, type Lookup, nodeName } from '@windrose/zone'
import type { Exchange } from '../exchange.ts'
import type { Snapshot } from '../snapshot.ts'
import type { AnswerCache } from '../steered/answer-cache.ts'
import { ACME_SERVICE, WHOAMI_SERVICE } from '../steered/built-in-services.ts'
import { clientBucket, clientKey } from '../steered/client-key.ts'

/** The result of the lookup of a name, or the name of a built-in service. */
export type ExplainedKind = keyof typeof Found | 'whoami' | 'acme'

/** What was found for one name and, if it is steered, what was decided. */
export interface ExplainedName extends Partial<ExplainedDecision> {
  readonly owner: Name
  readonly kind: ExplainedKind
  /** The apex of the zone that answers; undefined if the name is in none. */
  readonly zone?: Name
  /** For HTTPS and SVCB records with steered targets: the decisions for both address families of each target. */
  readonly hints?: readonly ExplainedHint[]
}

/** The decision for the clients of one service. */
export interface ExplainedDecision {
  readonly service: Service
  /** The client's class and its number, if the service depends on the client. */
  readonly clientClass?: number
  readonly classOf?: ClientClass
  /** The ECS scope of this decision alone, if the query had a client subnet. */
  readonly scope?: number
  readonly decision: Decision
  /** Under a partial drain, the buckets of the clients that get this decision. */
  readonly cohort?: Pick<Cohort, 'start' | 'end'>
  /** Index of the answered variant in the decision's variants; undefined if there is none. */
  readonly variant?: number
  /** How the client's bucket was found, if variants are picked by client. */
  readonly picked?: ClientPick
}

/** The decision for the address hints of an HTTPS or SVCB record. */
export interface ExplainedHint extends ExplainedDecision {
  /** The steered name that the record points to. */
  readonly target: Name
  readonly family: Family
}

/** How a client got its variant of a decision. */
export interface ClientPick {
  /** The network that identifies the client. */
  readonly client: Prefix
  readonly bucket: number
  /** Index in the decision's variants. */
  readonly variant: number
}

/** Where `steer` found its answer. */
interface Steered {
  readonly service: Service
  readonly isIpv6: boolean
  readonly clientClass: number
  readonly scope: number
  /** Positions in the answer cache. */
  readonly entry: number
  readonly variant: number
  /** Positions of the variants that the draw was limited to, if it was. */
  readonly choices?: readonly number[] | undefined
}

/**
 * Records how an answer was made, for `explain`. The runtime must have it from the start: decisions that are already cached are
 * not made again.
 */
export class Journal {
  /** The question's name, then each one that a CNAME or an alias led to. */
  names: ExplainedName[] = []
  /** All decisions in the order in which they were made, so that each draw can be matched to its decision. */
  decisions: ExplainedDecision[] = []
  /** The target of the record whose address hints are being made. */
  hinted: Name | undefined
  /** The decisions, by entry of the answer cache. */
  readonly #remembered: Map<number, Pick<ExplainedDecision, 'decision' | 'cohort'>> = new Map()

  /** Clears the entries of the last question. */
  clear(): void {
    this.names = []
    this.decisions = []
  }

  /** Records the lookup of a name. */
  visit(owner: Name, { found }: { readonly found: Lookup }): void {
    const builtIn = found.kind === Found.steered ? BUILT_IN.get(found.service) : undefined
    const kind = builtIn ?? KINDS[found.kind]!
    if (kind === 'outside') this.names.push({ owner, kind })
    else this.names.push({ owner, kind, zone: nodeName(found.image, APEX) })
    this.hinted = undefined
  }

  remember(entry: number, decision: Decision, cohort?: Cohort): void {
    this.#remembered.set(entry, cohort === undefined ? { decision } : { decision, cohort })
  }

  decide(
    exchange: Exchange,
    { snapshot, cache }: { readonly snapshot: Snapshot; readonly cache: AnswerCache },
    steered: Steered,
  ): void {
    const { service, isIpv6, clientClass, scope, entry, variant, choices } = steered
    const { decision: whole, cohort } = this.#remembered.get(entry)!
    const decision =
      choices === undefined
        ? whole
        : narrow(
            whole,
            choices.map((at) => cache.indexOf(entry, at)),
          )
    const classOf = snapshot.maps[service.clientMap]?.classes[clientClass]
    const position = variant < 0 ? undefined : (choices?.indexOf(variant) ?? cache.indexOf(entry, variant))
    const explained: ExplainedDecision = {
      service,
      decision,
      ...(cohort && { cohort }),
      ...(exchange.query.subnetLength === 0 ? {} : { scope }),
      ...(classOf === undefined ? {} : { clientClass, classOf }),
      ...(position === undefined ? {} : { variant: position }),
      ...(position === undefined || decision.buckets === undefined
        ? {}
        : {
            picked: {
              client: clientKey(exchange),
              bucket: clientBucket(exchange, cache.seedOf(entry), cache.bucketsOf(entry)),
              variant: position,
            },
          }),
    }
    this.decisions.push(explained)
    const name = this.names.pop()!
    if (this.hinted === undefined) {
      this.names.push({ ...name, ...explained })
      return
    }
    const hint: ExplainedHint = { ...explained, target: this.hinted, family: isIpv6 ? 'ipv6' : 'ipv4' }
    this.names.push({ ...name, hints: [...(name.hints ?? []), hint] })
  }
}

/** A decision reduced to some of its variants, with their shares scaled to 1. */
function narrow(decision: Decision, positions: readonly number[]): Decision {
  const kept = positions.map((position) => decision.variants[position]!)
  const whole = kept.reduce((sum, { share }) => sum + share, 0)
  return {
    ...decision,
    variants: kept.map((variant) => ({ ...variant, share: variant.share / whole })),
    get trace() {
      return decision.trace
    },
    get leftOut() {
      return decision.leftOut
    },
  }
}

const BUILT_IN: ReadonlyMap<number, ExplainedKind> = new Map([
  [WHOAMI_SERVICE, 'whoami'],
  [ACME_SERVICE, 'acme'],
])

const KINDS: readonly (keyof typeof Found)[] = Object.entries(Found)
  .sort(([, a], [, b]) => a - b)
  .map(([kind]) => kind as keyof typeof Found)
