import type { TrafficBody, Weight } from '@windrose/api'
import { formatCount, formatNumber } from '@windrose/text'

/** Formats queries a second: `0.25`, `12.5`, `4,010`. */
export function formatQueryRate(rate: number): string {
  return rate >= 100 ? formatNumber(rate) : String(Number(rate.toPrecision(rate >= 10 ? 3 : 2)))
}

/** Sums up the traffic: `1,204 queries in the last hour, on 3 servers`. */
export function formatTrafficSummary({ queries, span, servers }: TrafficBody): string {
  if (queries === 0) return `No queries in the last ${span}`
  const words = queries === 1 ? 'query' : 'queries'
  return `${formatNumber(queries)} ${words} in the last ${span}, on ${formatCount(servers.length, 'server')}`
}

/** Sentences on the queries that are missing. */
export function trafficGaps({ crashes = [] }: TrafficBody): readonly string[] {
  return crashes.map(
    ({ server, restartedAt }) =>
      `Server ${server} started after a crash at ${restartedAt.slice(5, 10)} ${restartedAt.slice(11, 19)} UTC, so about a minute of its queries may be missing.`,
  )
}

/** What a share is a share of, for sentences such as `a third of recent queries`. */
export const WEIGHT_WORDS: Readonly<Record<Weight, string>> = {
  queries: 'recent queries',
  population: 'clients (by population)',
  networks: 'client networks',
}

/** How shares were weighted, as a note on the column with that heading. */
export const WEIGHT_NOTES: Readonly<Record<Weight, string>> = {
  queries: "Traffic: shares are weighted by the service's recent queries.",
  population: 'Population: shares are estimated by population, because recent queries say too little.',
  networks: 'Networks: shares count networks, not users.',
}

/** Headings of columns with shares. */
export const WEIGHT_HEADINGS: Readonly<Record<Weight, string>> = {
  queries: 'Traffic',
  population: 'Population',
  networks: 'Networks',
}
