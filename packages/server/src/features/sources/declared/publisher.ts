import type { DeclaredSource } from '@windrose/config'
import { type ListedEndpoint, listKey, type SourceList } from '../lists/source-list.ts'
import { readEndpoints } from '../read-endpoints.ts'
import type { WithSources } from '../source-writer.ts'
import type { SourceReading } from './reading.ts'

export type PublisherParts = Pick<WithSources, 'fleet' | 'sources' | 'self' | 'log'>

/** A list that no server has renewed for so long counts as failing. */
export const STALE_MS = 300_000

/** The author of the empty list of a source that has left the configuration. */
export const REMOVED = 'removed from the configuration'

/**
 * Makes this server's readings of one file or SRV name the list of the fleet. Other servers do the same, and may read something
 * else, so it writes only news and renewals.
 *
 * The author of a file's list names the time of its content, `targets.json of 2026-01-02T03:04:05.678Z`. Of two contents the later
 * one counts, whichever server wrote last.
 */
export class Publisher {
  readonly #server: PublisherParts
  readonly #declared: DeclaredSource
  readonly #origin: string
  #own: OwnReading | undefined
  #problem: string | undefined
  /** Whether the reading has changed, or has come back after a failure, since the last list from here. */
  #change: 'changed' | 'recovered' | undefined
  /** The last comparison. Lists and readings change seldom, and are compared several times a second. */
  #compared: { readonly own: OwnReading; readonly list: SourceList; readonly isSame: boolean } | undefined
  #refusedAt = Number.NEGATIVE_INFINITY

  constructor(server: PublisherParts, declared: DeclaredSource) {
    this.#server = server
    this.#declared = declared
    this.#origin = declared.origin.slice(-150)
  }

  take(reading: SourceReading, timeMs: number): void {
    const endpoints = 'problem' in reading ? reading : readEndpoints(reading.endpoints)
    if ('problem' in endpoints) {
      this.#fail(reading === endpoints ? endpoints.problem : `${this.#origin}: ${endpoints.problem}`)
      return
    }
    if (this.#problem !== undefined) this.#change ??= 'recovered'
    this.#problem = undefined
    const { modifiedAt } = reading as { readonly modifiedAt?: number }
    const [before, text] = [this.#own, JSON.stringify(endpoints)]
    let contentAt = modifiedAt
    if (before?.text === text) contentAt = before.contentAt
    else if (before !== undefined) {
      this.#change = 'changed'
      // An older file was put back.
      if (modifiedAt !== undefined && modifiedAt <= before.contentAt!) contentAt = timeMs
    }
    this.#own = { endpoints, text, modifiedAt, contentAt }
  }

  async publish(timeMs: number): Promise<void> {
    const { sources } = this.#server
    const own = this.#own
    if (this.#problem !== undefined) sources.fail(this.#declared, this.#problem)
    if (own === undefined || this.#problem !== undefined || Math.abs(timeMs - this.#refusedAt) < RETRY_MS) return
    const author = this.#decide(own, sources.registry.get(listKey(this.#declared)), timeMs)
    const change = this.#change
    this.#change = undefined
    if (author === undefined) return
    const { service, site, source } = this.#declared
    const lists = new Map([[service, own.endpoints]])
    const effect = await sources.replace({ source, site, lists, author, staleAfterMs: STALE_MS, isDeclared: true })
    if (!('problem' in effect)) return
    this.#change = change
    this.#refusedAt = timeMs
    sources.fail(this.#declared, effect.problem)
  }

  /** The author of the list to write; undefined if the present one stays. */
  #decide(own: OwnReading, list: SourceList | undefined, timeMs: number): string | undefined {
    const { self, sources } = this.#server
    if (list === undefined || list.author === REMOVED) return this.#authorOf(own.contentAt)
    const isOwn = list.server === `${self.vantage}/${self.name}`
    const leftMs = (list.staleAt ?? 0) - timeMs
    const listAt = list.author.startsWith(`${this.#origin} of `) ? Date.parse(list.author.slice(-24)) : Number.NaN
    const isDated = own.contentAt !== undefined && !Number.isNaN(listAt)
    if (this.#isSame(own, list)) {
      // The last writer renews first, so the others need not.
      const isDue = this.#change === 'recovered' || leftMs < (isOwn ? 0.6 : 0.3) * STALE_MS
      // With an earlier time, the list could be undone by a file that is older than this one.
      if (isDated && own.contentAt! > listAt) return this.#authorOf(own.contentAt)
      return isDue ? this.#authorOf(isDated ? listAt : own.contentAt) : undefined
    }
    if (!isDated) return this.#change === 'changed' || isOwn || leftMs <= 0 ? this.#authorOf(own.contentAt) : undefined
    if (own.contentAt! > listAt) return this.#authorOf(own.contentAt)
    // The file was replaced while this server was down, or was touched to end a conflict.
    if (isOwn || (leftMs <= 0 && own.modifiedAt! > listAt)) {
      own.contentAt = Math.max(timeMs, listAt + 1)
      return this.#authorOf(own.contentAt)
    }
    if (leftMs <= 0) {
      sources.fail(this.#declared, `${this.#origin} is older than the list from ${list.server}: touch it to use it`)
    }
    return undefined
  }

  #isSame(own: OwnReading, list: SourceList): boolean {
    if (this.#compared?.own !== own || this.#compared.list !== list) {
      const listed = list.endpoints.filter(({ heldUntil }) => heldUntil === undefined)
      this.#compared = { own, list, isSame: JSON.stringify(listed) === own.text }
    }
    return this.#compared.isSame
  }

  #authorOf(contentAt: number | undefined): string {
    return contentAt === undefined ? this.#origin : `${this.#origin} of ${new Date(contentAt).toISOString()}`
  }

  #fail(problem: string): void {
    const { service, site, source } = this.#declared
    if (problem !== this.#problem) {
      const message = `source ${source} of ${service}/${site} failed, its last list stays: ${problem}`
      this.#server.log.warn({ event: 'source_failed', service, site, source }, message)
    }
    this.#problem = problem
  }
}

interface OwnReading {
  readonly endpoints: readonly ListedEndpoint[]
  /** The endpoints as JSON. */
  readonly text: string
  readonly modifiedAt: number | undefined
  /** Since when the file has had these endpoints: writing the same ones again does not make it newer. */
  contentAt: number | undefined
}

/** After a list was refused for a limit. */
const RETRY_MS = 5000
