import type { Log } from '@windrose/system'
import { printableText } from '@windrose/text'
import type { HostList } from './plan-lists.ts'

/** The control API of one server. */
export interface Recipient {
  readonly label: string
  /** Replaces all lists of the source. Resolves with the body of the answer; rejects with a message for people. */
  readonly put: (body: { readonly lists: readonly HostList[]; readonly staleAfter: string }) => Promise<unknown>
}

interface Answer {
  readonly added?: readonly string[]
  readonly removed?: readonly string[]
  readonly refused?: readonly { readonly host: string; readonly problem: string }[]
}

/** Sends lists to one server, which shares them with the others. It stays with a server until that one fails. */
export class Sender {
  /** Why the last lists have reached no server. */
  problem: string | undefined = 'nothing sent yet'
  /** The problems of the lists that the server has refused, by host. */
  refused: ReadonlyMap<string, string> = new Map()
  readonly requests: { success: number; failure: number } = { success: 0, failure: 0 }
  /** Epoch milliseconds. */
  sentAt = 0
  readonly #recipients: Recipient[]
  readonly #log: Log
  readonly #failures = new Map<Recipient, string>()

  constructor(recipients: readonly Recipient[], log: Log) {
    this.#recipients = [...recipients]
    this.#log = log
  }

  /** Resolves with whether a server has taken the lists. */
  async send(lists: readonly HostList[], signal: AbortSignal): Promise<boolean> {
    for (const recipient of [...this.#recipients]) {
      if (signal.aborted) return false
      const { label: server } = recipient
      try {
        const { added = [], removed = [], refused } = (await recipient.put({ lists, staleAfter: '3m' })) as Answer
        if (!Array.isArray(refused)) throw new Error('the answer is not from windrose: check --api')
        this.refused = new Map(refused.map(({ host, problem }) => [host, problem]))
        const hasFailed = this.#failures.delete(recipient)
        if (added.length + removed.length > 0 || hasFailed || this.problem !== undefined) {
          const counts = { hosts: lists.length, added: added.length, removed: removed.length }
          const message = `lists sent to ${server}: ${counts.added} endpoints added, ${counts.removed} removed`
          this.#log.info({ event: 'lists_sent', server, ...counts }, message)
        }
        this.requests.success++
        this.sentAt = Date.now()
        this.problem = undefined
        return true
      } catch (error) {
        const reason = printableText((error as Error).message, 500)
        if (this.#failures.get(recipient) !== reason) {
          this.#log.warn({ event: 'lists_not_sent', server, reason }, `lists not sent to ${server}: ${reason}`)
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
