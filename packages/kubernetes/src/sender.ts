import type { ApiClient } from '@windrose/api'
import type { Log } from '@windrose/system'
import { printableText } from '@windrose/text'
import type { HostList } from './plan-lists.ts'

/** The control API of one server. */
export interface Recipient {
  readonly label: string
  /** Rejects with a message for people. */
  readonly client: ApiClient
}

interface SenderParts {
  readonly site: string
  readonly source: string
  readonly recipients: readonly Recipient[]
  readonly log: Log
}

/** Sends lists to one server, which shares them with the others. It stays with a server until that one fails. */
export class ListSender {
  /** Why the last lists have reached no server. */
  problem: string | undefined = 'nothing sent yet'
  /** Why the server has refused lists, by `HOST`, and single addresses, by `HOST ADDRESS`. */
  refused: ReadonlyMap<string, string> = new Map()
  readonly requests: { success: number; failure: number } = { success: 0, failure: 0 }
  /** Epoch milliseconds. */
  sentAt = 0
  readonly #recipients: Recipient[]
  readonly #parts: SenderParts
  readonly #failures = new Map<Recipient, string>()

  constructor(parts: SenderParts) {
    this.#parts = parts
    this.#recipients = [...parts.recipients]
  }

  /** Resolves with whether a server has taken the lists. */
  async send(lists: readonly HostList[], signal: AbortSignal): Promise<boolean> {
    const { site, source, log } = this.#parts
    const request = { site, source, lists, staleAfter: '3m' }
    for (const recipient of [...this.#recipients]) {
      if (signal.aborted) return false
      const { label: server, client } = recipient
      try {
        const listing = await client.call('PUT /api/v1/sites/{site}/sources/{source}', request, { signal })
        const { added = [], removed = [], refused, refusedAddresses = [] } = listing
        if (!Array.isArray(refused)) throw new Error('the answer is not from windrose: check --api')
        this.refused = new Map([
          ...refused.map(({ host = '', problem }) => [host, problem] as const),
          ...refusedAddresses.map(({ host, address, problem }) => [`${host} ${address}`, problem] as const),
        ])
        const hasFailed = this.#failures.delete(recipient)
        if (added.length + removed.length > 0 || hasFailed || this.problem !== undefined) {
          const counts = { hosts: lists.length, added: added.length, removed: removed.length }
          const message = `lists sent to ${server}: ${counts.added} endpoints added, ${counts.removed} removed`
          log.info({ event: 'lists_sent', server, ...counts }, message)
        }
        this.requests.success++
        this.sentAt = Date.now()
        this.problem = undefined
        return true
      } catch (error) {
        if (signal.aborted) return false
        const reason = printableText((error as Error).message, 500)
        if (this.#failures.get(recipient) !== reason) {
          log.warn({ event: 'lists_not_sent', server, reason }, `lists not sent to ${server}: ${reason}`)
        }
        this.#failures.set(recipient, reason)
        this.requests.failure++
        this.#recipients.push(this.#recipients.shift()!)
      }
    }
    this.problem = [...new Set(this.#failures.values())].join('; ')
    return false
  }
}
