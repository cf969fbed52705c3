import { formatName, Rtype } from '@windrose/dns'
import { ACME_SERVICE } from '@windrose/nameserver'
import {
  findName,
  nodeCount,
  nodeCut,
  nodeDname,
  nodeName,
  nodeRrset,
  nodeRrsetCount,
  nodeService,
  type ZoneImage,
  type ZoneSet,
} from '@windrose/zone'
import { byApex, isSameImage } from './plan-records.ts'

/** The zones that go, and the names that lose all that answered for them. A name that moves to another zone stays. */
export function planRemovals(
  before: ZoneSet,
  after: ZoneSet,
): { readonly zonesGone: readonly string[]; readonly namesGone: readonly string[] } {
  const were = byApex(before)
  const are = byApex(after)
  const zonesGone = were
    .keys()
    .filter((apex) => !are.has(apex))
    .toArray()
  const hasNewZone = are.size > were.size - zonesGone.length
  const namesGone: string[] = []
  for (const [apex, image] of were) {
    // A new zone hides the names below its apex in the zone above it.
    if (!hasNewZone && are.has(apex) && isSameImage(image, are.get(apex)!)) continue
    for (let node = 0; node < nodeCount(image); node++) {
      if (!hasAnswers(image, node)) continue
      const name = nodeName(image, node)
      const was = answerOf(before, name)
      const is = answerOf(after, name)
      if (was !== undefined && is !== was && is !== 'records') namesGone.push(formatName(name).toLowerCase())
    }
  }
  return { zonesGone, namesGone: [...new Set(namesGone)] }
}

/**
 * How the zones answer for a name. A zone keeps the names below a zone cut or a DNAME, but answers nothing of them. At a cut it serves only
 * the referral.
 */
function answerOf(zones: ZoneSet, name: Uint8Array): 'records' | 'referral' | undefined {
  const found = findName(zones, name)
  if (found === undefined || found.node < 0) return undefined
  const { image, node } = found
  const cut = nodeCut(image, node)
  if (!hasAnswers(image, node) || nodeDname(image, node) >= 0 || (cut >= 0 && cut !== node)) return undefined
  return cut === node ? 'referral' : 'records'
}

/**
 * Whether a node has records that count as answers. The name of a challenge is empty most of the time, and signing gives it an NSEC record.
 */
function hasAnswers(image: ZoneImage, node: number): boolean {
  const service = nodeService(image, node)
  if (service >= 0 && service !== ACME_SERVICE) return true
  return nodeRrsetCount(image, node) > Number(nodeRrset(image, node, Rtype.NSEC) >= 0)
}
