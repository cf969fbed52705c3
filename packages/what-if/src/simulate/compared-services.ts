import type { WhatIf } from '@windrose/api'
import { ROOT, Rtype, readName } from '@windrose/dns'
import { readAddress } from '@windrose/ip'
import { composeQuestion, DryRun } from '@windrose/nameserver'
import type { Service } from '@windrose/steering'
import { isPoolReference, suggestName } from '@windrose/text'
import type { Side } from '../side.ts'
import type { ComparedSides } from './measure-demand.ts'
import type { ComparedService } from './simulate-service.ts'

/** Finds the requested services in both states, or says what is wrong with the question. */
export function compareServices(
  { service, name, type }: Pick<WhatIf, 'service' | 'name' | 'type'>,
  { before, after }: ComparedSides,
): readonly ComparedService[] | { readonly problem: string } {
  const pair = (was: Service | undefined, other: Service | undefined): ComparedService => ({
    before: { ...before, service: was },
    after: { ...after, service: other },
  })
  if (name !== undefined) {
    const qtype = Rtype[type]
    const steeringBefore = steeringService(before.side, name, qtype)
    const other = steeringService(after.side, name, qtype)
    if (steeringBefore === undefined && other === undefined) return { problem: `no service steers "${name}"` }
    return [pair(steeringBefore, other)]
  }
  const names = [...servicesOf(before.side), ...servicesOf(after.side)].map((known) => known.name)
  if (service !== undefined && !names.includes(service)) {
    const suggestion = suggestName(service, names)
    const hint =
      suggestion === undefined ? `expected one of ${[...new Set(names)].join(', ')}` : `did you mean "${suggestion}"?`
    return { problem: `no service is named "${service}"; ${hint}` }
  }
  // Nested services such as `web/fra` are shown only on request: while fra is up, their clients go the same way as those of
  // `web`.
  const wanted = new Set(service === undefined ? names.filter((known) => !isPoolReference(known)) : [service])
  const were = byName(before.side)
  const are = byName(after.side)
  return [...wanted].map((request) => pair(were.get(request), are.get(request)))
}

function byName(side: Side): ReadonlyMap<string, Service> {
  return new Map(servicesOf(side).map((service) => [service.name, service]))
}

function servicesOf({ configuration }: Side): readonly Service[] {
  return configuration.services
}

function steeringService({ snapshot }: Side, name: string, qtype: number): Service | undefined {
  const qname = readName(name, ROOT)
  if ('problem' in qname) return undefined
  const question = composeQuestion({ qname, qtype, resolver: readAddress('127.0.0.1')! })
  return new DryRun(snapshot).steering(question)?.service
}
