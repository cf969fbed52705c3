import { formatName, nameKey } from '@windrose/dns'
import { formatPrefix, readPrefix } from '@windrose/ip'
import { answerWith, type SteeredZone } from '../answer-with.ts'
import type { Draft } from '../draft.ts'
import type { ImportOptions } from '../import-options.ts'
import { type RecordLine, recordPieces } from '../record-lines.ts'
import { readSource, type SourceValue } from '../source-value.ts'
import { ALIAS_TTL } from './aliases.ts'
import { type HostedZone, planOfRoute53Name, ROUTE53_STEERED_TYPES, recordSetTitle } from './plans.ts'
import { apexOf, collectSets, fromOctal, type RecordSet, readRoute53Name } from './record-sets.ts'

/** Reads a hosted zone of Amazon Route 53. Names with a routing policy become services; the others go into a master file. */
export function readRoute53(draft: Draft, input: string, { healthChecks, cidrBlocks }: ImportOptions): void {
  const [root, others, cidr] = [input, healthChecks, cidrBlocks].map((path) =>
    path === undefined ? undefined : readSource(draft, path),
  )
  const partial = [
    isPartial(draft, root, 'list-resource-record-sets --hosted-zone-id ID'),
    isPartial(draft, others, 'list-health-checks'),
    isPartial(draft, cidr, 'list-cidr-blocks --collection-id ID'),
  ]
  if (partial.includes(true)) return
  const checks = new Map<string, SourceValue>()
  const sets = root === undefined ? [] : collectSets(draft, root, checks)
  if (others !== undefined) collectSets(draft, others, checks)
  const apex = apexOf(sets)
  if (apex === undefined) {
    const hint = 'give the output of "aws route53 list-resource-record-sets" for one hosted zone'
    if (root !== undefined) draft.leaveOut(root.position, `${input}: no record sets of one zone`, hint)
    return
  }
  if (root?.at('ResourceRecordSets') !== undefined && !sets.some(({ type }) => type === 'SOA')) {
    const hint = 'make sure that no filter or page has cut the list'
    draft.toDo(root.position, `${input}: the list has no SOA record, so it may be only a part of the zone`, hint)
  }
  const owners = Map.groupBy(sets, ({ owner }) => nameKey(owner))
  const blocks = readBlocks(draft, cidr)
  const zone: HostedZone = { draft, apex, owners, checks, blocks }
  const target: SteeredZone = { draft, apex, steer: new Map(), lines: [] }
  for (const group of owners.values()) {
    const { owner, position, view } = group[0]!
    for (const type of new Set(group.map((set) => set.type))) {
      if (!ROUTE53_STEERED_TYPES.includes(type))
        target.lines.push(
          ...recordsOf(
            zone,
            group.filter((set) => set.type === type),
          ),
        )
    }
    const steered = group.filter(({ type }) => ROUTE53_STEERED_TYPES.includes(type))
    // An alias has the TTL of its target.
    const ttls = steered.map((set) => ({
      type: set.type,
      ttl: resolveAlias(owners, set)?.view.numberAt('TTL') ?? ALIAS_TTL,
    }))
    if (steered.length > 0)
      answerWith(target, { owner, plan: planOfRoute53Name(zone, owner), ttls, origin: { ...view.origin, position } })
  }
  draft.zone(formatName(apex), { ...recordPieces(target.lines, apex), steer: target.steer })
  const server = target.lines.find(({ type, rdata }) => type === 'NS' && /\.awsdns-/.test(rdata))
  if (server !== undefined) {
    const hint = 'put the names of your servers into the master file'
    draft.toDo(server.position, `SOA and NS of ${formatName(apex)} name the servers of Route 53`, hint)
  }
}

/** Whether a file is one page of a longer list, or a list of pages without the last one. That is reported. */
function isPartial(draft: Draft, root: SourceValue | undefined, command: string): boolean {
  const page = root?.items.at(-1)
  if (page === undefined) return false
  const key = page.flagAt('IsTruncated') === true ? 'IsTruncated' : NEXT_PAGE.find((name) => page.textAt(name))
  if (key === undefined) return false
  const hint = `save all pages: "aws route53 ${command}", without --max-items and --no-paginate`
  draft.leaveOut(page.at(key)!.origin.position!, `${key}: this file is only one page of a longer list`, hint)
  return true
}

/** The keys by which the API and the CLI point to the next page. */
const NEXT_PAGE: readonly string[] = ['NextToken', 'NextRecordName', 'NextMarker']

/** Prefixes by location, from the output of `list-cidr-blocks`. */
function readBlocks(draft: Draft, root: SourceValue | undefined): Map<string, string[]> {
  const blocks = new Map<string, string[]>()
  for (const view of root?.at('CidrBlocks')?.items ?? []) {
    const text = view.textAt('CidrBlock') ?? ''
    const location = view.textAt('LocationName') ?? ''
    const prefix = readPrefix(text)?.prefix
    if (prefix === undefined)
      draft.leaveOut(view.position, `CidrBlock ${text}: not a prefix`, 'correct it in the source')
    else blocks.getOrInsert(location, []).push(formatPrefix(prefix))
  }
  return blocks
}

/** The record set at the end of a chain of aliases; undefined if that is outside the zone. */
function resolveAlias(owners: HostedZone['owners'], set: RecordSet, depth = 0): RecordSet | undefined {
  const alias = set.view.at('AliasTarget')
  if (alias === undefined) return set
  const target = readRoute53Name(alias.textAt('DNSName') ?? '')
  if ('problem' in target || depth > ALIASES_MAX) return undefined
  const next = owners.get(nameKey(target))?.find(({ type }) => type === set.type)
  return next && resolveAlias(owners, next, depth + 1)
}

const ALIASES_MAX = 32

/** Records of types that are not steered. If there are several sets, the first one is used. */
function recordsOf({ draft, owners }: HostedZone, [first, ...others]: readonly RecordSet[]): RecordLine[] {
  if (first === undefined) return []
  for (const set of others) {
    draft.leaveOut(
      set.position,
      `${recordSetTitle(set)}: only A, AAAA and CNAME records are steered`,
      'add it to the master file',
    )
  }
  const set = resolveAlias(owners, first)
  if (set === undefined)
    draft.leaveOut(first.position, `${recordSetTitle(first)}: the alias leads to nothing in this zone`)
  const { type } = first
  return (set?.view.at('ResourceRecords')?.items ?? []).map((value) => {
    const rdata = fromOctal(value.text ?? value.textAt('Value') ?? '')
    return { owner: first.owner, ttl: set?.view.numberAt('TTL') ?? 300, type, rdata, position: value.position }
  })
}
