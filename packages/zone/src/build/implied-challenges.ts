import { type Name, readName } from '@windrose/dns'
import type { CheckedZone } from '../checks/occlusion.ts'
import { APEX } from '../image/layout.ts'

/**
 * The `_acme-challenge` name of each host that the zone answers for. A wildcard shares that of the name above it (RFC 8555 section 8.4).
 * One that has records or is steered stays as it is. No new name can hide a host from a wildcard, because the name above it exists.
 */
export function listImpliedChallenges({ tree, occluders, hiddenBy }: CheckedZone): readonly Name[] {
  const { names } = tree
  const isHost = new Uint8Array(names.count)
  const owners: Name[] = []
  for (let node = APEX; node < names.count; node++) {
    const name = names.name(node)
    const isBelowHost = isHost[names.parent(node)] === 1 && name[1] !== UNDERSCORE && !names.isWildcard(node)
    if (!(node === APEX || isBelowHost) || occluders.has(node) || hiddenBy[node]! >= 0 || tree.children.has(node))
      continue
    isHost[node] = 1
    const owner = readName('_acme-challenge', name)
    if ('problem' in owner) continue
    const known = names.find(owner)
    if (known < 0 || (tree.size(known) === 0 && !tree.steered.has(known))) owners.push(owner)
  }
  return owners
}

const UNDERSCORE = 0x5f
