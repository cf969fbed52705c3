import type { AnyKind } from '@windrose/api'
import type { Impact, Problem } from './problems.ts'

/** A kind of problem, or its problems in one state. */
type Matcher = AnyKind | `${'site_down' | 'isolated'}:${Impact['kind'] | 'unreliable' | 'flapping'}`

/** Says that a receiver that knows of one problem needs no notification of another, like an `inhibit_rule` of Alertmanager. */
export interface Inhibition {
  readonly sources: readonly Matcher[]
  readonly targets: readonly Matcher[]
  /** What both must have in common. */
  readonly equal: 'clients' | 'service' | 'pool' | 'site' | 'zone' | 'address'
  /** Whether it holds only for a target that begins within SOON_MS of the source's page. An old page must not hide a new outage. */
  readonly isBrief?: true
  /** Whether it holds only at receivers with `page_after`. A program that acts on notifications needs each of them. */
  readonly isForPeople?: true
  /** Whether it holds only for a target that has paged lately, and only during the first RETURN_MS of its return. */
  readonly isForReturns?: true
}

const LASTING_FAULTS = ['endpoint_stays_down', 'path_broken', 'path_unreliable'] as const

/** Which problem inhibits which. docs/notifications.md is generated from it. */
export const INHIBITIONS: readonly Inhibition[] = [
  {
    sources: ['site_down:no_address', 'isolated:no_address', 'answers_failing'],
    targets: ['answers_failing', 'requests_failing', 'isolated:no_address'],
    equal: 'clients',
  },
  { sources: ['requests_failing'], targets: ['requests_failing'], equal: 'clients' },
  { sources: ['requests_failing'], targets: ['pool_unreliable'], equal: 'pool', isBrief: true },
  { sources: ['pool_unreliable'], targets: ['requests_failing'], equal: 'pool' },
  {
    sources: [
      'site_down:no_address',
      'site_down:flapping',
      'answers_failing',
      'requests_failing',
      'pool_unreliable',
      'unreliable',
    ],
    targets: ['requests_failing', 'pool_unreliable'],
    equal: 'service',
    isBrief: true,
    isForPeople: true,
  },
  {
    sources: ['site_down:unreliable', 'pool_unreliable', 'unreliable'],
    targets: ['site_down:down', 'site_down:partial'],
    equal: 'pool',
    isBrief: true,
    isForPeople: true,
  },
  {
    sources: ['site_down:flapping'],
    targets: ['site_down:down', 'site_down:partial'],
    equal: 'site',
    isForPeople: true,
    isForReturns: true,
  },
  {
    sources: ['site_down'],
    targets: ['isolated:down', 'isolated:partial', 'awaits_failback', ...LASTING_FAULTS],
    equal: 'pool',
  },
  { sources: ['answers_failing', 'requests_failing'], targets: LASTING_FAULTS, equal: 'service' },
  { sources: ['zone_unresolvable', 'name_servers_unreachable'], targets: ['delegation'], equal: 'zone' },
  { sources: ['name_servers_unreachable'], targets: ['name_server_unreachable'], equal: 'address' },
]

/** The time that `isBrief` allows. */
export const SOON_MS = 900_000
/** The time that `isForReturns` allows. */
export const RETURN_MS = 45_000

/** A problem that may inhibit others. */
export interface Source {
  readonly problem: Problem
  readonly isFlapping?: boolean
}

/** Applies INHIBITIONS to one set of sources. */
export class Inhibitor<S extends Source> {
  readonly #sources: readonly S[]
  /** By the value that must be equal. Most rules have no target, so each is indexed when it is first needed. */
  readonly #indexes = new Map<Inhibition, ReadonlyMap<string, readonly S[]>>()

  constructor(sources: readonly S[]) {
    this.#sources = sources
  }

  /** `counts` may refuse a source that a rule has matched. */
  inhibits(problem: Problem, counts: (source: S, rule: Inhibition) => boolean = () => true): boolean {
    return INHIBITIONS.some(
      (rule) =>
        matches(rule.targets, { problem }) &&
        valuesOf(problem, rule).some((value) =>
          this.#indexOf(rule)
            .get(value)
            ?.some((source) => counts(source, rule)),
        ),
    )
  }

  #indexOf(rule: Inhibition): ReadonlyMap<string, readonly S[]> {
    return this.#indexes.getOrInsertComputed(rule, () => {
      const index = new Map<string, S[]>()
      for (const source of this.#sources.filter((candidate) => matches(rule.sources, candidate)))
        for (const value of valuesOf(source.problem, rule)) index.getOrInsert(value, []).push(source)
      return index
    })
  }
}

function matches(matchers: readonly string[], { problem: { kind, impact }, isFlapping }: Source): boolean {
  const states = [impact?.kind, impact?.isUnreliable && 'unreliable', isFlapping && 'flapping']
  return matchers.includes(kind) || states.some((state) => state && matchers.includes(`${kind}:${state}`))
}

function valuesOf({ subject, about, labels, impact }: Problem, { equal }: Inhibition): readonly string[] {
  if (equal === 'site') return [subject]
  if (equal === 'clients') return impact?.family === undefined ? [] : [`${impact.service} ${impact.family}`]
  return (equal === 'service' ? about.services : equal === 'zone' ? about.zones : labels?.[equal]) ?? []
}
