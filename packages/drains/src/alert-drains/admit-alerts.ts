import { hash } from 'node:crypto'
import type { Configuration, Grant } from '@windrose/config'
import { findExcess, touchedBy } from '@windrose/core'
import { indexServices } from '@windrose/snapshot'
import type { TimeSlice } from '@windrose/system'
import { formatOverrideTarget, printableText } from '@windrose/text'
import { listTargetNames, readKnownTarget, type TargetNames } from '@windrose/what-if'
import type { AdmittedAlerts, RefusedAlerts, TargetAlerts } from './apply-notification.ts'
import type { SentAlert } from './read-notification.ts'

interface Sender {
  readonly caller: Grant | undefined
  readonly author: string
  /** The target of alerts without the label. */
  readonly target: string
}

/** Sorts alerts by their targets, and refuses those whose target is unknown or not the caller's. Lets other work run in between. */
export async function admitAlerts(
  sent: readonly SentAlert[],
  { caller, author, target: usual }: Sender,
  configuration: Configuration,
  slice: TimeSlice,
): Promise<Pick<AdmittedAlerts, 'firing' | 'ends'> & { readonly refused: readonly RefusedAlerts[] }> {
  const known = listTargetNames(configuration)
  const firing = new Map<string, TargetAlerts>()
  const ends = new Map<string, number>()
  const byText = new Map<string, TargetAlerts | Refused>()

  function admit(text: string): TargetAlerts | Refused {
    const read = readTarget(text, known, caller, configuration)
    if ('problem' in read) return { ...read, problem: printableText(read.problem, 500), alerts: [] }
    // `fra` and `site:fra` are one target.
    const name = formatOverrideTarget(read.target)
    return firing.getOrInsertComputed(name, () => ({
      ...read,
      isConfigured: isConfigured(read, configuration),
      alerts: [],
    }))
  }

  for (const { isFiring, target, labels, ...alert } of sent) {
    if (slice.isOver) await slice.next()
    const text = target || usual
    if (isFiring && !byText.has(text)) byText.set(text, admit(text))
    const key = alertKey(author, text, labels)
    if (isFiring) byText.get(text)!.alerts.push({ ...alert, key })
    else ends.set(key, Math.max(alert.end, ends.get(key) ?? 0))
  }
  return {
    firing,
    ends,
    refused: byText
      .values()
      .filter((result) => 'problem' in result)
      .toArray(),
  }
}

type Refused = Omit<RefusedAlerts, 'alerts'> & Pick<TargetAlerts, 'alerts'>

/** The key of an alert, which is the same on every server. Saved drains have it, so the text must not change. */
function alertKey(author: string, target: string, labels: string): string {
  const text = `[${JSON.stringify(author)},${JSON.stringify(target)},${labels}]`
  return hash('sha256', text, 'hex').slice(0, 12)
}

function readTarget(
  text: string,
  known: TargetNames,
  caller: Grant | undefined,
  configuration: Configuration,
): Pick<TargetAlerts, 'target'> | Omit<RefusedAlerts, 'alerts'> {
  if (text === '') return { status: 400, problem: 'no target: add the label windrose_target, or ?target= to the URL' }
  if (!/^[\w*.:/-]{1,600}$/.test(text)) {
    const problem = `invalid target ${JSON.stringify(text.slice(0, 100))}: expected a site, or service/site`
    return { status: 400, problem }
  }
  const read = readKnownTarget(text, known)
  if ('problem' in read) return { status: 400, problem: read.problem }
  const problem = findExcess(configuration, caller, touchedBy(read.target))
  return problem === undefined ? { target: read.target } : { status: 403, problem }
}

function isConfigured({ target }: Pick<TargetAlerts, 'target'>, { services, joinRules }: Configuration): boolean {
  if (target.kind === 'endpoint' || formatOverrideTarget(target).includes('*')) return false
  if (target.kind === 'site' || target.kind === 'team') return true
  const service = indexServices(services).get(target.service)
  return service !== undefined && joinRules[service.index]!.host === undefined
}
