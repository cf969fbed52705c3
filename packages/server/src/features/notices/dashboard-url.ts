import { printListenAddress } from '@windrose/answering'
import type { Configuration } from '@windrose/config'
import { type Fleet, partOf } from '@windrose/fleet'
import type { Served } from '@windrose/snapshot'
import { isLoopback } from '../../control/access/guard.ts'

type Control = Configuration['control']

/** Where people open the dashboard of this server, without a slash at the end. On a loopback address only its own machine can. */
export function dashboardUrl({ url, listen, tls }: Control): string {
  const own = `${tls === undefined ? 'http' : 'https'}://${printListenAddress(listen.at(-1)!)}`
  return url?.replace(/\/+$/, '') ?? own
}

/** The same, if other machines can open it; otherwise null. */
export function openDashboardUrl(control: Control): string | null {
  const { address } = control.listen.at(-1)!
  const isUnspecified = /^[0:.]+$/.test(address)
  return control.url === undefined && (isLoopback(address) || isUnspecified) ? null : dashboardUrl(control)
}

/** Tells the other servers where this one's dashboard is, so that theirs can link to it. */
export function shareDashboardUrl(served: Served, fleet: Fleet): void {
  const tell = (): void =>
    fleet.publish('page', { url: openDashboardUrl(served.current.compiled.configuration.control) }, true)
  served.followFiles(tell)
  tell()
}

/** The dashboard of another server; null if it has told none. */
export function dashboardOf(fleet: Fleet, key: string): string | null {
  return partOf(fleet.replicator.received.get(key), 'page').url
}
