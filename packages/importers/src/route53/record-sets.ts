import { formatName, isWithin, type Name, nameKey, parentName, readName } from '@windrose/dns'
import type { Position } from '@windrose/text'
import type { Draft } from '../draft.ts'
import type { SourceValue } from '../source-value.ts'

/** A resource record set of Amazon Route 53. */
export interface RecordSet {
  readonly owner: Name
  readonly type: string
  readonly view: SourceValue
  readonly position: Position
  /** The zone as a CloudFormation template names it. */
  readonly zone: string | undefined
}

/** Record sets by the key of their owner. */
export type SetsByOwner = ReadonlyMap<string, readonly RecordSet[]>

/** `HealthCheckConfig` by health check id. */
export type HealthChecks = Map<string, SourceValue>

/**
 * Reads all record sets and health checks in a file: the output of `list-resource-record-sets` or `list-health-checks`, a change
 * batch, or a CloudFormation template.
 */
export function collectSets(draft: Draft, root: SourceValue, checks: HealthChecks): RecordSet[] {
  const sets: RecordSet[] = []
  const isTemplate = root.at('Resources') !== undefined
  const isComplete = (view: SourceValue, what: string): boolean => {
    const filledIn = isTemplate ? findFilledIn(view) : undefined
    if (filledIn === undefined) return true
    const value = `${filledIn.tag ?? filledIn.entries[0]?.[0]} ${filledIn.text ?? ''}`.trim()
    const hint = 'import the output of "aws route53 list-resource-record-sets" and "list-health-checks" instead'
    draft.leaveOut(filledIn.position, `${what} with ${value}: only CloudFormation knows this value`, hint)
    return false
  }
  const visit = (view: SourceValue, name: string, outer?: string): void => {
    const config = view.at('HealthCheckConfig')
    if (config !== undefined && isComplete(config, 'health check')) checks.set(view.textAt('Id') ?? name, config)
    const named = isTemplate ? view.at('HostedZoneName') : undefined
    const zone = named?.tag === undefined ? (named?.text ?? outer) : outer
    if (view.textAt('Action')?.toUpperCase() === 'DELETE') return
    const owner = view.textAt('Name')
    const type = view.textAt('Type')?.trim().toUpperCase()
    const isSet = ['ResourceRecords', 'AliasTarget', 'TrafficPolicyInstanceId'].some(
      (key) => view.at(key) !== undefined,
    )
    if (isSet && !isComplete(view, 'record set')) return
    if (isSet && owner !== undefined && type !== undefined) {
      const read = readRoute53Name(owner)
      if ('problem' in read) draft.leaveOut(view.position, `${owner} ${type}: not a name: ${read.problem}`)
      else if (view.at('AliasTarget')?.isMapping && !view.textAt('AliasTarget', 'DNSName')?.trim()) {
        draft.leaveOut(view.position, `${owner} ${type}: the alias has no DNSName`, 'correct it in the source')
      } else sets.push({ owner: read, type, view, position: view.position, zone })
    } else if (isSet) draft.leaveOut(view.position, 'a record set without Name or Type')
    else if (Array.isArray(view.value)) for (const item of view.items) visit(item, name, zone)
    else for (const [key, value] of view.entries) visit(value, key === 'Properties' ? name : key, zone)
  }
  visit(root, '')
  return sets
}

/** Finds a value that CloudFormation fills in: `!GetAtt Host.PublicIp`, or in JSON `{ "Fn::GetAtt": [...] }`. */
function findFilledIn(view: SourceValue): SourceValue | undefined {
  if (view.tag?.startsWith('!') || view.entries.some(([key]) => /^(Ref$|Fn::)/.test(key))) return view
  const inner = Array.isArray(view.value)
    ? view.items
    : view.entries.flatMap(([key, child]) => (NAMES.has(key) ? [] : child))
  for (const child of inner) {
    const found = findFilledIn(child)
    if (found !== undefined) return found
  }
  return undefined
}

/** Keys whose value is a comment, or only a name for something. */
const NAMES: ReadonlySet<string> = new Set([
  'ChildHealthChecks',
  'Comment',
  'HealthCheckId',
  'HostedZoneId',
  'HostedZoneName',
  'SetIdentifier',
])

/** Converts Route 53's octal escapes, such as `\\052` for an asterisk, to the decimal ones of master files. */
export function fromOctal(text: string): string {
  return text.replace(/\\(?:([0-3][0-7]{2})|[\s\S])/g, (found, digits: string | undefined) => {
    if (digits === undefined) return found
    const octet = Number.parseInt(digits, 8)
    return octet === 0x2a ? '*' : `\\${String(octet).padStart(3, '0')}`
  })
}

/** Reads a name as Route 53 writes it: absolute, and with octal escapes. */
export function readRoute53Name(text: string): Name | { readonly problem: string } {
  return readName(fromOctal(text.endsWith('.') ? text : `${text}.`))
}

/** The addresses or the other name that all clients get for a name of the zone over IPv4; none if that depends on routing. */
export function fixedAnswer(owners: SetsByOwner, host: string): readonly string[] {
  const name = readRoute53Name(host)
  const sets = 'problem' in name ? [] : (owners.get(nameKey(name)) ?? [])
  const [set, ...others] = sets.filter(({ type }) => type === 'A' || type === 'CNAME')
  if (set === undefined || others.length > 0) return []
  const values = (set.view.at('ResourceRecords') ?? set.view.at('AliasTarget', 'DNSName'))?.items ?? []
  return values.flatMap((value) => value.text ?? value.textAt('Value') ?? [])
}

/**
 * The apex of the zone: the owner of the SOA, or the zone that a template names, or else the longest name that contains all
 * owners, but not a single host.
 */
export function apexOf(sets: readonly RecordSet[]): Name | undefined {
  const soa = sets.find(({ type }) => type === 'SOA')
  if (soa !== undefined) return soa.owner
  const zone = sets[0]?.zone
  const named = zone === undefined ? undefined : readRoute53Name(zone)
  if (named !== undefined && !('problem' in named) && sets.every(({ owner }) => isWithin(owner, named))) return named
  let apex = sets[0]?.owner
  while (apex !== undefined && !sets.every(({ owner }) => isWithin(owner, apex!))) apex = parentName(apex)
  if (apex === undefined || formatName(apex).split('.').length < 3) return undefined
  const isHost = sets.some(({ owner, type }) => nameKey(owner) === nameKey(apex!) && type !== 'NS' && type !== 'MX')
  const parent = parentName(apex)
  return isHost && parent !== undefined && !SUFFIX.test(formatName(parent)) ? parent : apex
}

/** Public suffixes, which are not the apex of a customer's zone: `com.`, `co.uk.`. */
const SUFFIX = /^([^.]+|(co|com|net|org|ac|gov|edu)\.[a-z]{2})\.$/i
