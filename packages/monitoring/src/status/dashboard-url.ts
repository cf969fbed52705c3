import { formatListenAddress } from '@windrose/answering'
import type { Configuration } from '@windrose/config'
import { isLoopbackAddress, type Server } from '@windrose/core'
import { fieldsOf, type SharedPart } from '@windrose/fleet'
import * as z from 'zod'

type Control = Configuration['control']

/** Returns the URL of this server's dashboard, without a slash at the end. On a loopback address only its own machine can open it. */
export function dashboardUrl({ url, listen, tls }: Control): string {
  const own = `${tls === undefined ? 'http' : 'https'}://${formatListenAddress(listen.at(-1)!)}`
  return url?.replace(/\/+$/, '') ?? own
}

/** Like `dashboardUrl`, but null if other machines cannot open it. */
export function openDashboardUrl(control: Control): string | null {
  const { address } = control.listen.at(-1)!
  const isUnspecified = /^[0:.]+$/.test(address)
  return control.url === undefined && (isLoopbackAddress(address) || isUnspecified) ? null : dashboardUrl(control)
}

/** The link of a notification, to the dashboard's first view. Empty if other machines cannot open it. */
export function linkToNow(control: Control): string {
  const url = openDashboardUrl(control)
  return url === null ? '' : `${url}/#now`
}

/** The URL of each other server's dashboard, and the addresses on which it answers queries. */
export type Dashboards = SharedPart<{ readonly url: string | null } & DnsAddresses>

interface DnsAddresses {
  readonly addresses: readonly string[]
  /** Present if it also answers through a proxy, whose addresses it does not know. */
  readonly isProxied?: true | undefined
}

/** Publishes where the dashboard of this server is, so that those of the others can link to it. */
export function shareDashboardUrl(server: Server): Dashboards {
  const { served, fleet } = server
  const part = fleet.parts.share('page', { read: (body) => PAGE.parse(fieldsOf(body)) })
  const publish = (): void =>
    part.publish(
      { url: openDashboardUrl(served.current.compiled.configuration.control), ...dnsAddresses(server) },
      true,
    )
  served.followFiles(publish)
  publish()
  return part
}

/** The addresses on which this server answers queries, without their ports. */
export function dnsAddresses({ answering, served }: Server): DnsAddresses {
  const { listen, proxyProtocol } = served.current.compiled.configuration
  const addresses = (answering.current?.addresses ?? listen).map(({ address }) => address).slice(0, ADDRESSES_MAX)
  return { addresses, ...(proxyProtocol && { isProxied: true }) }
}

/** So many fit into the part. */
const ADDRESSES_MAX = 64

/** Only links that a browser opens as a page. */
const PAGE = z.object({
  url: z
    .string()
    .refine((url) => /^https?:\/\//.test(url) && URL.canParse(url))
    .nullable()
    .catch(null),
  addresses: z.array(z.string()).catch([]),
  isProxied: z.literal(true).optional().catch(undefined),
})
