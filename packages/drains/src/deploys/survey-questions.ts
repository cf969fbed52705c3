import { formatName, type Message, type Name, nameInRdata, Rtype, readName } from '@windrose/dns'
import { clientClassesOf, FAMILIES } from '@windrose/guarantees'
import { findClass, type Prefix } from '@windrose/ip'
import { addressesIn } from '@windrose/monitoring'
import { namesByService, type Served } from '@windrose/snapshot'
import { type ClientClass, decide, type Family, type HealthTable, type Service, UNPLACED } from '@windrose/steering'
import { parseEndpointLabel } from '@windrose/text'
import { type DrainedTarget, endpointsIn } from '../overrides/obstacles/drained-target.ts'

/** A query that shows whether another server hands out a target. */
export interface SurveyQuestion {
  readonly qtype: number
  readonly client?: Prefix
}

/** The questions for one service to which a server without the drain would answer with the target, and a server with it would not. */
export interface ServiceSurvey {
  readonly qname: Name
  readonly questions: readonly SurveyQuestion[]
  readonly hasTarget: (response: Message) => boolean
  /** False if a server without the drain may pass. */
  readonly isConclusive: boolean
}

/** The surveys for a target. One drain covers all its services, so the first ones are enough. */
export function listSurveys(
  { compiled, snapshot }: Served['current'],
  target: DrainedTarget,
): readonly ServiceSurvey[] {
  const { zones, configuration } = compiled
  const readsSubnets = snapshot.settings.clientSubnet && snapshot.settings.subnetResolvers === undefined
  const names = namesByService(zones, configuration.services.length, 1)
  const labels = new Set(endpointsIn(target, target.rows).map(({ label }) => bare(parseEndpointLabel(label).answered)))
  const hasTarget = ({ answers }: Message): boolean => {
    const hosts = answers.flatMap(({ rtype, rdata }) => (rtype === Rtype.CNAME ? [nameInRdata(rtype, rdata)!] : []))
    return [...addressesIn(answers), ...hosts.map((host) => formatName(host))].some((label) => labels.has(bare(label)))
  }
  const surveys: ServiceSurvey[] = []
  for (const service of target.services) {
    const [name] = names[service.index]!.names
    if (name === undefined || surveys.length >= SERVICES_MAX) continue
    const { questions, hits } = chooseQuestions(service, target)
    if (questions.length === 0 && !movesAnybody(service, target)) continue
    const isPlaced = service.clientMap < 0 || (service.byResolver !== true && readsSubnets)
    const isConclusive = isPlaced && hits >= HITS
    surveys.push({ qname: readName(`${bare(name)}.`) as Name, questions, hasTarget, isConclusive })
  }
  return surveys
}

/** `hits` is the expected number of answers with the target. */
function chooseQuestions(
  service: Service,
  target: DrainedTarget,
): { readonly questions: readonly SurveyQuestion[]; readonly hits: number } {
  const map = target.index.maps[service.clientMap]
  const moved = new Map<ClientClass, readonly number[]>()
  const questions: SurveyQuestion[] = []
  let hits = 0
  for (let i = 1; i <= NETWORKS_MAX && hits < HITS && questions.length < QUESTIONS_MAX; i++) {
    const address = networkNumber(i)
    const client = map === undefined ? UNPLACED : map.classes[findClass(map, address, 4)]
    if (client === undefined) continue
    const [ipv4 = 0, ipv6 = 0] = moved.getOrInsertComputed(client, () => movedShares(service, client, target))
    if (ipv4 + ipv6 === 0) continue
    questions.push({ qtype: ipv4 >= ipv6 ? Rtype.A : Rtype.AAAA, client: { address, length: 24 } })
    hits += Math.max(ipv4, ipv6)
  }
  return { questions, hits }
}

function movesAnybody(service: Service, target: DrainedTarget): boolean {
  return clientClassesOf(service, target.index.maps).some((client) =>
    movedShares(service, client, target).some(Boolean),
  )
}

/** By family: the share of a client's answers that have the target without the drain. It is 0 if some have it with the drain too. */
function movedShares(
  service: Service,
  client: ClientClass,
  { index, rows, checked }: DrainedTarget,
): readonly number[] {
  const shareOf = (family: Family, health: HealthTable): number =>
    decide(service, family, client, health).variants.reduce(
      (sum, { endpoints, share }) => (endpoints.some((endpoint) => rows.has(endpoint.index)) ? sum + share : sum),
      0,
    )
  return FAMILIES.map((family) => (shareOf(family, index.table.health) > 0 ? 0 : shareOf(family, checked)))
}

/** Spreads the numbers evenly over the networks of IPv4, by Fibonacci hashing. */
function networkNumber(i: number): Uint8Array {
  const bits = Math.imul(i, 0x9e3779b1)
  return Uint8Array.of(bits >>> 24, bits >>> 16, bits >>> 8, 0)
}

function bare(name: string): string {
  return name.toLowerCase().replace(/\.$/, '')
}

const SERVICES_MAX = 5
/** The expected answers with the target that a survey needs. A server without the drain then passes by chance once in 3,000 times. */
const HITS = 8
const QUESTIONS_MAX = 200
const NETWORKS_MAX = 4000
