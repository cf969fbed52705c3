import { printName } from '@windrose/dns'
import type { Server } from '../../core/server.ts'

/**
 * A server is not ready while it lacks a zone that it was started with. A zone that a reload adds does not count: all servers
 * would become unready at once.
 */
export function waitForZones({ readiness, served }: Pick<Server, 'readiness' | 'served'>): void {
  const missing = (): readonly string[] => served.current.snapshot.awaited?.map((apex) => printName(apex)) ?? []
  let awaited = missing()
  readiness.waitFor('zones', () => {
    awaited = awaited.filter((zone) => missing().includes(zone))
    return awaited.length === 0 ? undefined : `zones: no primary has sent ${awaited.join(', ')} yet`
  })
}
