import type { NoteKind } from '@windrose/api'
import { openSavedValue, type Server } from '@windrose/core'
import { type FoundNote, Inhibitor, lacksContact } from '@windrose/fleet'
import { TimeSlice } from '@windrose/system'
import { formatFirst } from '@windrose/text'
import { problemsOf } from '../incidents/incident-problems.ts'
import type { IncidentTracker } from '../incidents/incident-tracker.ts'
import { BrokenPaths } from './broken-paths.ts'
import { findDeadEndpoints } from './dead-endpoints.ts'
import type { EndpointFault } from './endpoint-fault.ts'
import { findLossyUplinks } from './lossy-uplinks.ts'
import { UnreliablePaths } from './unreliable-paths.ts'

/**
 * Notes the faults that move no client, and so page nobody: a dead machine in a pool that still serves, an address that only some
 * vantages have lost, and a path that loses packets. If they last, the feature `notifications` sends them as tickets.
 */
export function startLastingFaults(server: Server, incidents: IncidentTracker): void {
  const { fleet, host, lifecycle } = server
  const file = openSavedValue(server, 'broken-paths.json', 'paths')
  const paths = new BrokenPaths(file.loaded)
  const reportDead = addNotes(server, incidents, 'endpoint_stays_down')
  const reportPaths = addNotes(server, incidents, 'path_broken')
  const unreliablePaths = new UnreliablePaths()
  let lossy: readonly FoundNote[] = []
  server.fleet.problems.watch(
    'path_unreliable',
    () => lossy.filter(({ isDormant }) => !isDormant),
    () => lossy,
  )

  async function scan(): Promise<void> {
    // A server that is cut off cannot see a repair either.
    if (lacksContact(fleet.contact)) return
    reportDead(findDeadEndpoints(fleet))
    const uplinks = findLossyUplinks(fleet, incidents.open)
    const vantages = uplinks.map(({ subject }) => subject)
    lossy = [...uplinks, ...unreliablePaths.find(fleet, findPaged(server, incidents), vantages)]
    reportPaths(await paths.find(fleet, new TimeSlice(host.clock)))
    file.save(paths.saved)
  }

  const repeat = (): void => void scan().finally(() => host.clock.after(SCAN_MS, repeat))
  lifecycle.onRunning(repeat)
}

const SCAN_MS = 4000
const NAMED = 3

/** `status` gets one note for each service. For tickets each fault counts alone, or the restarts of many machines would add up. */
function addNotes(
  server: Server,
  incidents: IncidentTracker,
  kind: NoteKind,
): (faults: readonly EndpointFault[]) => void {
  let shown: readonly FoundNote[] = []
  let tickets: readonly FoundNote[] = []
  server.fleet.problems.watch(
    kind,
    () => shown,
    () => tickets,
  )
  return (faults) => {
    const isPaged = findPaged(server, incidents)
    tickets = faults.map((fault) => ({
      subject: fault.name,
      about: { services: [fault.service] },
      message: fault.text,
      isDormant: fault.isDormant || isPaged(fault),
    }))
    const untold = faults.filter((_, i) => !tickets[i]!.isDormant)
    shown = [...Map.groupBy(untold, ({ service }) => service)].map(([service, own]) => {
      const texts = own.map(({ text }) => text)
      return {
        subject: service,
        about: { services: [service] },
        message: `service ${service}: ${formatFirst(texts, NAMED)}`,
      }
    })
  }
}

/** Returns the test whether a page speaks of the pool or the service of a fault. Such a fault is not shown. */
function findPaged({ fleet }: Server, { open }: IncidentTracker): (fault: EndpointFault) => boolean {
  const inhibitor = new Inhibitor([...fleet.problems.all, ...open.flatMap(problemsOf)].map((problem) => ({ problem })))
  return ({ name, text, servedBy, site }) =>
    inhibitor.inhibits({
      kind: 'path_broken',
      subject: name,
      about: { services: servedBy },
      labels: { pool: servedBy.map((service) => `${service}/${site}`) },
      message: text,
    })
}
