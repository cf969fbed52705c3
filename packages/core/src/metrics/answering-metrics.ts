import type { ThreadStatus } from '@windrose/answering'
import { formatRcode } from '@windrose/dns'
import { Counter } from '@windrose/nameserver'
import type { Server } from '../server.ts'
import type { MetricSample } from './format-metrics.ts'
import type { Metric } from './metric.ts'

/** Metrics from the counters of the answering threads. */
export const ANSWERING_METRICS: readonly Metric<Server>[] = [
  {
    name: 'windrose_dns_queries_total',
    type: 'counter',
    labelNames: ['transport', 'family'],
    help: 'Received packets, including dropped ones, by transport (udp or tcp) and address family (ipv4 or ipv6).',
    collect: (server) =>
      QUERIES.map(({ cell, ...labels }) => ({ labels, value: sum(server, (thread) => thread.counters[cell]!) })),
  },
  {
    name: 'windrose_dns_responses_total',
    type: 'counter',
    labelNames: ['rcode'],
    help: 'Responses by response code.',
    collect: (server) => responses(server),
  },
  count(
    'windrose_dns_dropped_total',
    'Packets dropped without a response because they were too short or not queries.',
    'dropped',
  ),
  {
    name: 'windrose_dns_proxy_dropped_total',
    type: 'counter',
    labelNames: ['reason'],
    help: 'Datagrams and connections dropped on listeners for the PROXY protocol, by reason: untrusted_sender, missing_header or invalid_header. They do not count as received packets.',
    collect: (server) =>
      Object.entries(PROXY_DROPS).map(([reason, cell]) => ({
        labels: { reason },
        value: sum(server, ({ counters }) => counters[cell]!),
      })),
  },
  count('windrose_dns_edns_queries_total', 'Queries with EDNS.', 'edns'),
  count('windrose_dns_client_subnet_queries_total', 'Queries with a client subnet (ECS).', 'clientSubnet'),
  count(
    'windrose_dns_truncated_total',
    'Responses with TC set: too large for the client, or rate-limited.',
    'truncated',
  ),
  count(
    'windrose_dns_limited_total',
    'Queries over the rate limit. Their responses are truncated unless server.rate_limit is in report mode.',
    'limited',
  ),
  count(
    'windrose_dns_cookie_queries_total',
    'Queries with a valid DNS server cookie, which exempts them from the rate limit.',
    'proven',
  ),
  count(
    'windrose_dnssec_signatures_total',
    'DNSSEC signatures computed. Unchanged records reuse their signatures.',
    'signatures',
  ),
  {
    name: 'windrose_zone_transfers_total',
    type: 'counter',
    labelNames: ['result'],
    help: 'Outgoing zone transfers, by result: sent or refused.',
    collect: (server) => [
      { labels: { result: 'sent' }, value: sum(server, ({ counters }) => counters[Counter.zonesSent]!) },
      { labels: { result: 'refused' }, value: sum(server, ({ counters }) => counters[Counter.zonesRefused]!) },
    ],
  },
  count('windrose_dns_steered_queries_total', 'Queries answered by steering.', 'steered'),
  {
    name: 'windrose_steered_answers_total',
    type: 'counter',
    labelNames: ['service', 'site'],
    help: 'Steered answers by service and site, except truncated and empty ones. If an answer has addresses of several sites, each site counts its share, such as 0.5 for one of two.',
    collect: (server) =>
      (server.answering.current?.load().pools ?? []).map(({ service, site, answers }) => ({
        labels: { service, site },
        value: answers,
      })),
  },
  count('windrose_answer_cache_hits_total', 'Steered answers from the answer cache.', 'cacheHits'),
  count('windrose_answer_cache_misses_total', 'Steered answers that were not in the answer cache.', 'cacheMisses'),
  count('windrose_dns_chains_total', 'Responses with a CNAME or DNAME.', 'chains'),
  {
    name: 'windrose_udp_transport_info',
    type: 'gauge',
    labelNames: ['transport', 'reason'],
    help: 'Always 1; labelled with the UDP transport in use (xdp, mmsg or dgram) and why it was chosen.',
    collect: (server) => {
      const transport = server.answering.current?.transport
      return transport === undefined
        ? []
        : [{ labels: { transport: transport.name, reason: transport.reason }, value: 1 }]
    },
  },
  perThread(
    'windrose_dns_exceptions_total',
    'Internal errors while answering a query. Each is a bug in windrose.',
    ({ counters }) => counters[Counter.exceptions]!,
  ),
  perThread(
    'windrose_thread_restarts_total',
    'Restarts of answering threads after a crash.',
    ({ restarts }) => restarts,
  ),
  perThread(
    'windrose_udp_kernel_drops_total',
    'Datagrams dropped by the kernel because the receive buffer of a thread was full.',
    ({ kernelDrops }) => kernelDrops,
  ),
  perThread(
    'windrose_query_log_lost_total',
    'Queries dropped from the query log because it could not be written or could not keep up.',
    ({ unlogged }) => unlogged,
  ),
  perThread('windrose_send_failures_total', 'Responses that could not be sent.', ({ sendFailures }) => sendFailures),
]

const QUERIES = [
  { cell: Counter.queriesUdp4, transport: 'udp', family: 'ipv4' },
  { cell: Counter.queriesUdp6, transport: 'udp', family: 'ipv6' },
  { cell: Counter.queriesTcp4, transport: 'tcp', family: 'ipv4' },
  { cell: Counter.queriesTcp6, transport: 'tcp', family: 'ipv6' },
] as const

const PROXY_DROPS = {
  untrusted_sender: Counter.proxyUntrusted,
  missing_header: Counter.proxyMissing,
  invalid_header: Counter.proxyInvalid,
} as const

const RCODES = 16

/** Response codes that are always exported; others appear when they first occur. */
const ALWAYS: ReadonlySet<string> = new Set(['NOERROR', 'FORMERR', 'SERVFAIL', 'NXDOMAIN', 'NOTIMP', 'REFUSED'])

function responses(server: Server): readonly MetricSample[] {
  const byRcode = Array.from({ length: RCODES }, (_, rcode) => ({
    labels: { rcode: formatRcode(rcode) },
    value: sum(server, ({ counters }) => counters[Counter.rcodes + rcode]!),
  }))
  const extended = Object.entries({ BADVERS: Counter.badvers, BADCOOKIE: Counter.badcookie }).map(([rcode, cell]) => ({
    labels: { rcode },
    value: sum(server, ({ counters }) => counters[cell]!),
  }))
  return [...byRcode, ...extended].filter(({ labels, value }) => value > 0 || ALWAYS.has(labels.rcode))
}

function count(
  name: string,
  help: string,
  cell:
    | 'dropped'
    | 'edns'
    | 'clientSubnet'
    | 'limited'
    | 'proven'
    | 'truncated'
    | 'signatures'
    | 'steered'
    | 'cacheHits'
    | 'cacheMisses'
    | 'chains',
): Metric<Server> {
  return {
    name,
    type: 'counter',
    help,
    collect: (server) => [{ value: sum(server, ({ counters }) => counters[Counter[cell]]!) }],
  }
}

function perThread(name: string, help: string, value: (thread: ThreadStatus) => number): Metric<Server> {
  return {
    name,
    type: 'counter',
    labelNames: ['thread'],
    help,
    collect: (server) => threadsOf(server).map((thread) => ({ labels: { thread: thread.name }, value: value(thread) })),
  }
}

function sum(server: Server, value: (thread: ThreadStatus) => number): number {
  return threadsOf(server).reduce((total, thread) => total + value(thread), 0)
}

function threadsOf(server: Server): readonly ThreadStatus[] {
  return server.answering.current?.threads() ?? []
}
