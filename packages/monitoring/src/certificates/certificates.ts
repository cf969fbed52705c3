import type { Server } from '@windrose/core'
import type { Fleet, FoundProblem } from '@windrose/fleet'
import { isUpState, usesTls } from '@windrose/health'
import { formatPlainCount } from '@windrose/text'

/** Reports `certificate_expires` for each service with an endpoint whose check warns that a certificate expires soon. */
export function startCertificates({ fleet, host, lifecycle }: Server): void {
  let warnings: Warnings = new Map()
  const report = (): void => {
    warnings = readWarnings(fleet, warnings)
    fleet.problems.set('certificate_expires', listProblems(fleet, warnings))
  }
  lifecycle.onRunning(report)
  host.clock.every(SCAN_MS, report)
}

/** The time between two scans. A scan reads every target, and the warning comes days ahead. */
const SCAN_MS = 30_000

/** By the id of the target. */
type Warnings = ReadonlyMap<string, { readonly position: number; readonly reason: string }>

/** Reads the warnings about certificates. A target that is down keeps its warning: its certificate may have expired. */
function readWarnings(fleet: Fleet, before: Warnings): Warnings {
  const { targets } = fleet.endpointIndex
  const voters = fleet.voters().map(({ key, states, passive }) => ({ states, passive, detailAt: fleet.details(key) }))
  const warnings = new Map<string, { position: number; reason: string }>()
  for (let position = 0; position < targets.length; position++) {
    const { id, check } = targets[position]!
    if (!usesTls(check)) continue
    // All vantages get the same certificate, so the first one that reaches the target is enough.
    const detail = voters
      .find(({ states, passive }) => isUpState(states[position]!) || passive.has(id))
      ?.detailAt(position)
    const reason = detail?.isUp || detail?.isPassive ? detail.isExpiring && detail.reason : before.get(id)?.reason
    if (reason) warnings.set(id, { position, reason })
  }
  return warnings
}

function listProblems(
  { endpointIndex: { endpointsOf, configuration } }: Fleet,
  warnings: Warnings,
): readonly FoundProblem[] {
  const byService = new Map<number, { readonly example: string; readonly endpoints: Set<number> }>()
  for (const { position, reason } of warnings.values()) {
    for (const { index, id } of endpointsOf[position]!) {
      const { service } = configuration.endpoints[index]!
      byService
        .getOrInsertComputed(service, () => ({ example: `${id}: ${reason}`, endpoints: new Set() }))
        .endpoints.add(index)
    }
  }
  return [...byService].map(([service, { example, endpoints }]) => {
    const { name } = configuration.services[service]!
    const message = `${name} needs a new certificate at ${formatPlainCount(endpoints.size, 'endpoint')} (${example})`
    return { level: 'warn', subject: name, about: { services: [name] }, message }
  })
}
