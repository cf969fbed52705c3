import { statSync } from 'node:fs'
import type {
  DecisionBody,
  ExplainedAreaBody,
  ExplainedDecisionBody,
  ExplainedNameBody,
  ExplanationBody,
  PickBody,
  PlaceBody,
} from '@windrose/api'
import type { Configuration, GeoConfiguration } from '@windrose/config'
import {
  EdnsOption,
  formatName,
  formatRcode,
  formatRr,
  formatRtype,
  type Message,
  type Name,
  parseClientSubnet,
  Rtype,
} from '@windrose/dns'
import {
  type AreaTable,
  type Database,
  explainOrder,
  formatMatcher,
  type Located,
  locate,
  matchArea,
  matchRule,
  namesPrefixOf,
  openDatabase,
  unwrapAddress,
} from '@windrose/geo'
import { type Address, formatAddress, formatPrefix, isSpecialPurpose, type Prefix } from '@windrose/ip'
import {
  type ClientPick,
  type ExplainedDecision,
  type ExplainedName,
  explain,
  type Snapshot,
} from '@windrose/nameserver'
import type { Geography } from '@windrose/snapshot'
import {
  allSteps,
  answerLength,
  BUCKETS,
  type ClientClass,
  type Decision,
  type Family,
  type Service,
  type Step,
  wholeAnswer,
} from '@windrose/steering'
import { explainHealth } from './explain-health.ts'

/** A question with its client and resolver. */
export interface ClientQuestion {
  readonly qname: Name
  readonly qtype: number
  /** The client subnet that the resolver would send. */
  readonly client?: Prefix
  readonly resolver: Address
}

/** The data for an explanation. */
export interface ExplainedState {
  readonly snapshot: Snapshot
  readonly configuration: Pick<Configuration, 'sites' | 'geo'>
  readonly geography: Geography
  /** What a server knows about the health of a service, beyond the verdicts that steering reads. */
  readonly remarksOn?: ((service: Service) => readonly string[]) | undefined
}

/**
 * Explains an answer: the name server's own explanation with the names of the configuration, and the databases' records of the
 * client. Undefined if the question does not fit into a message. `nowMs` is the time of the answer in epoch milliseconds.
 */
export function explainQuestion(
  question: ClientQuestion,
  state: ExplainedState,
  readers: DatabaseReaders,
  nowMs: number = Date.now(),
): ExplanationBody | undefined {
  const explanation = explain(question, trusting(question.resolver, state.snapshot))
  if (explanation === undefined) return undefined
  const { qname, qtype, client, resolver } = question
  const { response, names } = explanation
  const databases = state.geography.databases.flatMap(({ file }) => readers.reader(file) ?? [])
  return {
    question: {
      name: formatName(qname),
      type: formatRtype(qtype),
      ...(client === undefined ? {} : { client: formatPrefix(client) }),
      resolver: formatAddress(resolver),
    },
    place: findPlace(client?.address ?? resolver, databases),
    response: {
      rcode: formatRcode(response.rcode),
      flags: FLAGS.filter((flag) => response[flag]),
      answers: response.answers.map(formatRr),
      authorities: response.authorities.map(formatRr),
      additionals: response.additionals.map(formatRr),
      scope: scopeOf(response),
    },
    names: names.map((name) =>
      explainedName(name, question, {
        ...state.configuration,
        databases,
        nowMs,
        remarksOn: state.remarksOn,
        snapshot: state.snapshot,
      }),
    ),
  }
}

/** Accepts client subnets from loopback addresses, which stand for the resolver if the question names none. */
function trusting(resolver: Address, snapshot: Snapshot): Snapshot {
  const { subnetResolvers, ...settings } = snapshot.settings
  return subnetResolvers === undefined || resolver[0] !== 127 ? snapshot : { ...snapshot, settings }
}

/** Caches opened databases; a file is opened again when it was replaced. */
export class DatabaseReaders {
  readonly #opened = new Map<string, { readonly changedAt: number; readonly database: Database }>()

  /** The opened database; undefined if the file has become unusable. The maps that were compiled from it stay in use. */
  reader(file: string): Database | undefined {
    const changedAt = statSync(file, { throwIfNoEntry: false })?.ctimeMs
    const known = this.#opened.get(file)
    if (changedAt === undefined || known?.changedAt === changedAt) return known?.database
    const database = openDatabase(file)
    if ('problem' in database) return known?.database
    this.#opened.set(file, { changedAt, database })
    return database
  }
}

const FLAGS = ['qr', 'aa', 'tc', 'rd', 'ra', 'ad', 'cd'] as const satisfies readonly (keyof Message)[]

function findPlace(address: Address, databases: readonly Database[]): PlaceBody | null {
  const found = locate(databases, address)
  const placing = found.find(({ place }) => place.coordinates !== undefined) ?? found[0]
  if (placing === undefined) return null
  const { coordinates, from, subdivisionNames: _, ...known } = placing.place
  // If an ASN database is used besides the one for places, it has more details.
  const network = found.find(({ place }) => place.asn !== undefined)?.place
  const parts = { ...known, asn: network?.asn, organisation: network?.organisation, ...coordinates }
  return {
    address: formatAddress(address),
    prefix: placing.prefix,
    database: placing.database,
    ...(from === 'nothing' ? {} : { from }),
    ...Object.fromEntries(Object.entries(parts).filter(([, value]) => value !== undefined)),
  }
}

function scopeOf({ edns }: Message): number | null {
  const option = edns?.options.find(({ code }) => code === EdnsOption.CLIENT_SUBNET)
  return option === undefined ? null : (parseClientSubnet(option.data)?.scopeLength ?? null)
}

interface ExplainedWith extends Pick<ExplainedState, 'remarksOn' | 'snapshot'>, Pick<Configuration, 'sites' | 'geo'> {
  readonly databases: readonly Database[]
  readonly nowMs: number
}

function explainedName(name: ExplainedName, question: ClientQuestion, known: ExplainedWith): ExplainedNameBody {
  const { owner, kind, zone, service, decision, hints } = name
  return {
    owner: formatName(owner),
    kind,
    ...(zone === undefined ? {} : { zone: formatName(zone) }),
    ...(service === undefined || decision === undefined
      ? {}
      : explainedDecision(
          { ...name, service, decision, family: question.qtype === Rtype.AAAA ? 'ipv6' : 'ipv4' },
          question,
          known,
        )),
    ...(hints === undefined
      ? {}
      : {
          hints: hints.map((hint) => ({
            target: formatName(hint.target),
            family: hint.family,
            ...explainedDecision(hint, question, known),
          })),
        }),
  }
}

function explainedDecision(
  decided: ExplainedDecision & { readonly family: Family },
  question: ClientQuestion,
  known: ExplainedWith,
): ExplainedDecisionBody {
  const { service, clientClass, classOf, scope, decision, cohort, variant, picked } = decided
  const explained =
    clientClass === undefined || classOf === undefined
      ? undefined
      : { number: clientClass, ...explainClass({ classOf, service }, question, known) }
  const network = explained?.rule ? [traceNetwork(explained.rule)] : []
  const remarks = known.remarksOn?.(service).map((text) => ({ stage: 'health', text })) ?? []
  return {
    service: service.name,
    ...(explained && { clientClass: explained }),
    ...(scope === undefined ? {} : { scope }),
    decision: { ...toDecisionBody(decision), trace: [...remarks, ...network, ...decision.trace] },
    ...(cohort && { cohort: { first: cohort.start, share: (cohort.end - cohort.start) / BUCKETS } }),
    ...explainHealth(decided, known.snapshot),
    ...(variant === undefined ? {} : { variant }),
    ...(picked === undefined ? {} : { picked: toPickBody(picked, decision) }),
  }
}

/** The line of the trace that names an entry of `geo.networks`. Steering knows only that some entry applies. */
function traceNetwork({ prefix, comment, until }: NonNullable<ExplainedClass['rule']>): Decision['trace'][number] {
  const end = until === undefined ? '' : ` until ${until.slice(0, 16)}Z`
  return { stage: 'client', text: `in network ${prefix}${end}${comment === '' ? '' : ` (${comment})`}` }
}

type ExplainedClass = NonNullable<ExplainedNameBody['clientClass']>

function explainClass(
  { classOf, service }: { readonly classOf: ClientClass; readonly service: Service },
  { client, resolver }: ClientQuestion,
  { sites, geo, databases, nowMs }: ExplainedWith,
): Omit<ExplainedClass, 'number'> {
  const tables = geo.mapSpecs[service.clientMap]?.areas ?? []
  const isBySubnet = client !== undefined && client.length > 0 && service.byResolver !== true
  const subnet = isBySubnet ? unwrapAddress(client.address) : undefined
  const address = classifiedAddress({ client: subnet, resolver: unwrapAddress(resolver) }, geo, tables)
  // Rules with the same sites share a class, and the class has only the number of the first one.
  const rule = classOf.rule < 0 ? undefined : geo.rules[matchRule(geo.rules, address, nowMs) ?? classOf.rule]
  const located = locate(databases, address)
  const nameOf = (site: number): string => sites[site]?.name ?? `site ${site}`
  const spec = rule === undefined ? geo.mapSpecs[service.clientMap] : undefined
  const { routes = [], learnt } = spec ? explainOrder(spec, classOf.sites, { address, located }, nowMs) : {}
  return {
    rule:
      rule === undefined
        ? null
        : {
            prefix: formatPrefix(rule.prefix),
            comment: rule.comment,
            ...(rule.until === undefined ? {} : { until: new Date(rule.until).toISOString() }),
          },
    areas: explainAreas(service, tables, { classOf, address, located }),
    sites: classOf.sites.map(nameOf),
    ...(routes.length === 0
      ? {}
      : { routes: routes.map(({ site, km, via }) => ({ site: nameOf(site), km: Math.round(km), via })) }),
    ...(learnt && {
      learnt: {
        ...learnt,
        site: nameOf(learnt.site),
        nearest: nameOf(learnt.nearest),
        fasterMs: Math.round(learnt.fasterMs),
      },
    }),
  }
}

function toPickBody({ client, bucket, variant }: ClientPick, { variants, buckets }: Decision): PickBody {
  const endpoints = wholeAnswer(variants[variant]!).map(({ id }) => id)
  return { client: formatPrefix(client), bucket, buckets: buckets!.length, variant, endpoints }
}

/** Lists whole answers, unless that takes more than LISTED_MAX ids: their number is the square of a pool's size. */
function toVariantBodies(variants: Decision['variants']): DecisionBody['variants'] {
  const isWhole = variants.reduce((sum, variant) => sum + answerLength(variant), 0) <= LISTED_MAX
  return variants.map((variant) => {
    const endpoints = (isWhole ? wholeAnswer(variant) : variant.endpoints).map(({ id }) => id)
    const more = answerLength(variant) - endpoints.length
    return { share: variant.share, endpoints, ...(more > 0 && { more }) }
  })
}

const LISTED_MAX = 65_536

function toDecisionBody(decision: Decision): DecisionBody {
  const { variants, pick, basis, ttl, dependsOnClient, validUntil, trace, leftOut } = decision
  return {
    variants: toVariantBodies(variants),
    pick,
    ground: basis,
    ttl,
    dependsOnClient,
    validUntil: Number.isFinite(validUntil) ? new Date(validUntil).toISOString() : null,
    trace,
    leftOut: leftOut.map(({ endpoint, ...why }) => ({ endpoint: endpoint.id, ...why })),
  }
}

/** A client with its class. */
interface ClassifiedClient {
  readonly classOf: ClientClass
  /** The address that determined the class. */
  readonly address: Address
  /** The records of the databases for this address. */
  readonly located: readonly Located[]
}

/**
 * The areas of a client in the geo steps of a service and its nested services. A class may combine areas whose clients get the
 * same sites; this returns the area that matched, and the database that decided it.
 */
function explainAreas(
  service: Service,
  tables: readonly AreaTable[],
  { classOf, address, located }: ClassifiedClient,
): ExplainedAreaBody[] {
  return geoStepsOf(service).map(({ name, step }) => {
    const number = classOf.areas[step.table] ?? 0
    const matched = matchArea(tables[step.table] ?? [], address, located)
    const area = step.areas[number]?.label ?? 'default'
    if (matched === undefined) return { service: name, area: number === 0 ? 'default' : area, by: null }
    if (matched.rule.area !== number) return { service: name, area, by: null }
    return { service: name, area: formatMatcher(matched.rule.of), by: matched.database ?? null }
  })
}

/**
 * The address that determines the class. For a subnet in private space that no configured network contains, it is the resolver's
 * address.
 */
function classifiedAddress(
  { client, resolver }: { readonly client: Address | undefined; readonly resolver: Address },
  { rules }: Pick<GeoConfiguration, 'rules'>,
  tables: readonly AreaTable[],
): Address {
  if (client === undefined) return resolver
  const isNamed =
    matchRule(rules, client, Date.now()) !== undefined || tables.some((table) => namesPrefixOf(table, client))
  return isSpecialPurpose(client) && !isNamed ? resolver : client
}

type GeoStep = Extract<Step, { kind: 'geo' }>

/** The geo steps in the order of their tables. */
function geoStepsOf(service: Service): { readonly name: string; readonly step: GeoStep }[] {
  const own = allSteps(service.steps).flatMap((step) => (step.kind === 'geo' ? [{ name: service.name, step }] : []))
  const nested = service.pools.flatMap((pool) => (pool.nested === undefined ? [] : geoStepsOf(pool.nested.service)))
  return [...own, ...nested].sort((a, b) => a.step.table - b.step.table)
}
