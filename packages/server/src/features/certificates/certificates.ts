import type { Fleet, FoundProblem } from '@windrose/fleet'
import { isUpState, usesTls } from '@windrose/health'
import { printPlainCount } from '@windrose/text'
import type { Server } from '../../core/server.ts'

/** Reports `certificate_expires` for each service with an endpoint whose check warns that a certificate expires soon. */
export function startCertificates({ fleet, host, lifecycle }: Server): void {
  const report = (): void => fleet.problems.set('certificate_expires', findExpiring(fleet))
  lifecycle.onRunning(report)
  host.clock.every(SCAN_MS, report)
}

/** A scan reads every target, and the warning comes days ahead. */
const SCAN_MS = 30_000

function findExpiring(fleet: Fleet): readonly FoundProblem[] {
  const { targets, endpointsOf, configuration } = fleet.endpointIndex
  const voters = fleet.voters().map(({ key, states }) => ({ states, detailAt: fleet.details(key) }))
  const byService = new Map<number, { readonly example: string; readonly endpoints: Set<number> }>()
  for (let position = 0; position < targets.length; position++) {
    if (!usesTls(targets[position]!.check)) continue
    // All vantages get the same certificate, so the first one that reaches the target is enough.
    const detail = voters.find(({ states }) => isUpState(states[position]!))?.detailAt(position)
    if (!detail?.isExpiring) continue
    for (const { index, id } of endpointsOf[position]!) {
      const { service } = configuration.endpoints[index]!
      if (!byService.has(service)) byService.set(service, { example: `${id}: ${detail.reason}`, endpoints: new Set() })
      byService.get(service)!.endpoints.add(index)
    }
  }
  return [...byService].map(([service, { example, endpoints }]) => {
    const { name } = configuration.services[service]!
    const message = `${name} needs a new certificate at ${printPlainCount(endpoints.size, 'endpoint')} (${example})`
    return { level: 'warn', subject: name, message }
  })
}
