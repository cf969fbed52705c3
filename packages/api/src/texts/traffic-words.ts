import { printCount } from '@windrose/text'
import type { TrafficBody } from '../routes/traffic.ts'

/** A number of queries in one form for the dashboard and the command: `1,204,310`. */
export function queryCount(queries: number): string {
  return Math.round(queries).toLocaleString('en')
}

/** Queries a second: `0.25`, `12.5`, `4,010`. */
export function queryRate(rate: number): string {
  return rate >= 100 ? queryCount(rate) : String(Number(rate.toPrecision(rate >= 10 ? 3 : 2)))
}

/** `1,204 queries in the last hour, on 3 servers` */
export function trafficWords({ queries, span, servers }: TrafficBody): string {
  if (queries === 0) return `No queries in the last ${span}`
  const words = queries === 1 ? 'query' : 'queries'
  return `${queryCount(queries)} ${words} in the last ${span}, on ${printCount(servers.length, 'server')}`
}
