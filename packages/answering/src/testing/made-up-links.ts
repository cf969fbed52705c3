import type { Link } from '../transport/xdp/network/links.ts'

/** Interfaces by name, numbered from 1. `master` and `parent` are names. The last octet of a MAC address is the index. */
export function madeUpLinks(
  shapes: Readonly<Record<string, Partial<Omit<Link, 'master' | 'parent'> & Record<'master' | 'parent', string>>>>,
): Link[] {
  const indexOf = (name = ''): number => Object.keys(shapes).indexOf(name) + 1
  return Object.entries(shapes).map(([name, shape]) => ({
    index: indexOf(name),
    name,
    kind: '',
    mac: Uint8Array.of(2, 0, 0, 0, 0, indexOf(name)),
    isUp: true,
    vlan: undefined,
    ...shape,
    master: indexOf(shape.master),
    parent: indexOf(shape.parent),
  }))
}
