import type { Metric, Server } from '@windrose/core'
import { Counter } from '@windrose/nameserver'
import type { SourceWriter } from '../endpoints/source-writer.ts'
import { UpdateHandler } from './update-handler.ts'

/**
 * DNS UPDATE (RFC 2136). The key of a site changes its lists of endpoints, and an `acme` key its challenges: no zone file changes.
 * `applyUpdate` decides what a message does. The answering threads pass the messages to the returned handler.
 */
export function startUpdates(server: Server, sources: SourceWriter): UpdateHandler {
  const updates = new UpdateHandler({ ...server, sources })
  server.metrics.add(UPDATE_METRICS, { updates, answering: server.answering })
  return updates
}

const UPDATE_METRICS: readonly Metric<Pick<Server, 'answering'> & { readonly updates: UpdateHandler }>[] = [
  {
    name: 'windrose_dns_updates_total',
    type: 'counter',
    labelNames: ['result'],
    help: 'DNS UPDATE messages by result: applied, refused, or rejected unread (no valid TSIG, or too many at once).',
    collect: ({ updates, answering }) => {
      const threads = answering.current?.threads() ?? []
      const rejected = threads.reduce((sum, { counters }) => sum + counters[Counter.updatesRejected]!, 0)
      return Object.entries({ ...updates.counts, rejected }).map(([result, value]) => ({ labels: { result }, value }))
    },
  },
]
