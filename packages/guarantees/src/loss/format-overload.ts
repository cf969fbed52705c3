import { formatList } from '@windrose/text'
import type { Overload } from './find-overloads.ts'

/** Formats a certain overload: `iad lacks room: its load would be 4000 of 3200 queries`. */
export function formatOverload({ sites, load, limit, unit }: Omit<Overload, 'flows'>): string {
  const lacks = sites.length === 1 ? 'lacks room: its' : 'lack room: their'
  return `${formatList(sites, 5)} ${lacks} load would be ${formatUse(load, limit, unit)}`
}

/** Formats a possible overload: `iad may lack room: its load could reach 4000 of 3200 queries; ...`. */
export function formatPossibleOverload({ sites, load, limit, unit }: Overload): string {
  const reach = `${sites.length === 1 ? 'its' : 'their'} load could reach ${formatUse(load, limit, unit)}`
  return `${formatList(sites, 5)} may lack room: ${reach}; "windrose drill --dry-run" says where clients go`
}

/** Formats a load beside its limit: `4200 of 4000 queries`. */
export function formatUse(load: number, limit: number, unit: string): string {
  return `${Number(load.toFixed(2))} of ${Number(limit.toFixed(2))} ${unit}`
}
