import { readFileSync } from 'node:fs'

/**
 * Maximum number of files and sockets that this process may open: the soft RLIMIT_NOFILE, which Node raises to the hard limit.
 * Infinity if the system does not report it.
 */
export function descriptorLimit(): number {
  let limits: string
  try {
    limits = readFileSync('/proc/self/limits', 'latin1')
  } catch {
    return Number.POSITIVE_INFINITY
  }
  const [, soft = ''] = /^Max open files +(\S+)/m.exec(limits) ?? []
  return /^\d+$/.test(soft) ? Number(soft) : Number.POSITIVE_INFINITY
}

/**
 * Maximum numbers of TCP connections, chosen so that files, probes, stores and threads always get descriptors. Of the descriptors
 * that remain during a reload, DNS over TCP gets half and the control API an eighth.
 */
export function connectionShares(limit: number): { readonly tcp: number; readonly control: number } {
  const left = Math.max(0, limit - RELOAD)
  return {
    tcp: Math.max(MIN, Math.floor(left / 2)),
    control: Math.max(MIN, Math.min(CONTROL_MAX, Math.floor(left / 8))),
  }
}

/** Descriptors that a server has open, plus those that the compile thread needs at once to load its code. */
const RELOAD = 192
const MIN = 8

/** The most connections to the control API. That is enough for everyone who watches one server. */
const CONTROL_MAX = 256

/** The descriptors that probes may take when `tcpConnections` are open for DNS, and all listeners of the control API are full. */
export function descriptorsForProbes(limit: number, tcpConnections: number, listeners: number): number {
  const { tcp, control } = connectionShares(limit)
  return Math.max(0, Math.min(PROBES_MAX, limit - 2 * RELOAD - Math.min(tcp, tcpConnections) - listeners * control))
}

/** The most descriptors for probes. A kept TLS connection takes about 50 kB. */
const PROBES_MAX = 40_000
