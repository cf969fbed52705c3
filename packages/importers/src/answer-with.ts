import { formatName, type Name } from '@windrose/dns'
import { minOf } from '@windrose/system'
import { addPlannedService, ttlValue } from './add-service.ts'
import { type Draft, type SourceOrigin, ValueWithOrigin, type YamlSection } from './draft.ts'
import { serviceName, steeredName } from './names.ts'
import type { AnswerPlan } from './plan.ts'
import { createComments, type RecordLine } from './record-lines.ts'
import { isSingle, plannedEndpointType, simplifyPlan } from './simplify-plan.ts'

/** A zone whose names are converted one by one. */
export interface SteeredZone {
  readonly draft: Draft
  readonly apex: Name
  /** The `steer` section: the service of each name. */
  readonly steer: YamlSection
  /** Records for the master file. */
  readonly lines: RecordLine[]
}

/** A name with the plan by which the source answers it. */
export interface PlannedName {
  readonly owner: Name
  readonly plan: AnswerPlan | undefined
  /** The types of the records that the plan stands for, with their TTLs in seconds. A service has the shortest. */
  readonly ttls: readonly { readonly type: string; readonly ttl: number }[]
  readonly origin: SourceOrigin
}

/** Steers a name by a service for its plan. If all clients always get the same records, they go into the master file instead. */
export function answerWith(
  { draft, apex, steer, lines }: SteeredZone,
  { owner, plan, ttls, origin }: PlannedName,
): void {
  const shortest = minOf(ttls.map(({ ttl }) => ttl))
  const simple = plan && simplifyPlan(plan)
  const position = origin.position!
  if (simple !== undefined && 'draw' in simple && isStatic(simple)) {
    const commentsOf = createComments(origin)
    for (const endpoint of simple.endpoints) {
      const comments = commentsOf({ beside: endpoint.comment })
      const type = TYPES[plannedEndpointType(endpoint)]!
      const ttl = ttls.find((entry) => entry.type === type)?.ttl ?? shortest
      lines.push({ ...comments, owner, ttl, type, rdata: endpoint.target, position })
    }
    return
  }
  const name = serviceName(owner, apex)
  const service = simple && addPlannedService(draft, simple, { name, ttl: ttlValue(shortest), origin })
  if (service === undefined) draft.leaveOut(position, `${name} has nothing to answer with`, 'steer the name by hand')
  else steer.set(steeredName(owner, apex), new ValueWithOrigin(service, { position }))
}

/** Steers a name that answers with the address of the client. */
export function showClient({ draft, apex, steer }: SteeredZone, owner: Name, origin: SourceOrigin): void {
  steer.set(steeredName(owner, apex), new ValueWithOrigin('whoami', origin))
  const what = 'the service "whoami" answers A and AAAA with the address of the resolver, and TXT with all it knows'
  draft.change(origin.position!, `${formatName(owner).slice(0, -1)}: ${what}`)
}

const TYPES: Readonly<Record<string, string>> = { ipv4: 'A', ipv6: 'AAAA', cname: 'CNAME' }

/** Whether all clients always get all endpoints. */
function isStatic({ draw, endpoints }: Extract<AnswerPlan, { readonly draw: string }>): boolean {
  const isFixed = endpoints.every(({ as, checks = [] }) => as !== 'alias' && checks.length === 0)
  return isFixed && (draw === 'all' || isSingle(endpoints))
}
