import { readEarlierContent } from '@windrose/compat'
import type { DeclaredSource } from '@windrose/config'
import { printTime } from '../../../control/print-values.ts'
import { type ListedEndpoint, listKey, type SourceList } from '../lists/source-list.ts'
import { type GivenEndpoint, readEndpoints } from '../read-endpoints.ts'
import type { Listing, WithSources } from '../source-writer.ts'

/** What a file or an SRV name lists, or why that is unknown. `modifiedAt` is the time of a file, in epoch milliseconds. */
export type SourceReading =
  | { readonly endpoints: readonly GivenEndpoint[]; readonly modifiedAt?: number }
  | { readonly problem: string }

/** A list that no server has renewed for so long counts as failing. */
export const STALE_MS = 300_000

/** The author of the empty list of a source that has left the configuration. */
export const REMOVED = 'removed from the configuration'

/**
 * Makes this server's readings of one file or SRV name the list of the fleet. Other servers do the same, and may read something
 * else, so it writes only changes and renewals. Of two contents of a file the later one counts, whichever server wrote last.
 */
export class Publisher {
  readonly #server: WithSources
  readonly #declared: DeclaredSource
  readonly #origin: string
  #own: OwnReading | undefined
  #problem: string | undefined
  /** Whether the reading has changed, or has come back after a failure, since the last list from here. */
  #change: 'changed' | 'recovered' | undefined
  /** The last comparison. Lists and readings change seldom, and are compared several times a second. */
  #compared: { readonly own: OwnReading; readonly list: SourceList; readonly isSame: boolean } | undefined
  #refusedAt = Number.NEGATIVE_INFINITY

  constructor(server: WithSources, declared: DeclaredSource) {
    this.#server = server
    this.#declared = declared
    this.#origin = declared.origin.slice(-150)
  }

  take(reading: SourceReading): void {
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
      if (modifiedAt !== undefined && modifiedAt <= before.contentAt!) contentAt = this.#server.host.clock.wallMs()
    }
    this.#own = { endpoints, text, modifiedAt, contentAt }
  }

  async publish(): Promise<void> {
    const { sources, host } = this.#server
    const timeMs = host.clock.wallMs()
    const own = this.#own
    if (this.#problem !== undefined) sources.fail(this.#declared, this.#problem)
    if (own === undefined || this.#problem !== undefined || Math.abs(timeMs - this.#refusedAt) < RETRY_MS) return
    const version = this.#decide(own, sources.registry.get(listKey(this.#declared)), timeMs)
    const change = this.#change
    this.#change = undefined
    if (version === undefined) return
    const { service, site, source } = this.#declared
    const lists = new Map([[service, own.endpoints]])
    const effect = await sources.replace({ source, site, lists, ...version, staleAfterMs: STALE_MS, isDeclared: true })
    if (!('problem' in effect)) return
    this.#change = change
    this.#refusedAt = timeMs
    sources.fail(this.#declared, effect.problem)
  }

  /** The version of the list to write; undefined if the present one stays. */
  #decide(own: OwnReading, list: SourceList | undefined, timeMs: number): Version | undefined {
    const { id, sources } = this.#server
    if (list === undefined || list.author === REMOVED) return this.#versionOf(own.contentAt)
    const isOwn = list.server === id
    const leftMs = (list.staleAt ?? 0) - timeMs
    const content = list.content ?? readEarlierContent(list.author)
    const listAt = content?.file === this.#origin ? content.at : Number.NaN
    const isDated = own.contentAt !== undefined && !Number.isNaN(listAt)
    if (this.#isSame(own, list)) {
      // The last writer renews first, so the others need not.
      const isDue = this.#change === 'recovered' || leftMs < (isOwn ? 0.6 : 0.3) * STALE_MS
      // With an earlier time, the list could be undone by a file that is older than this one.
      if (isDated && own.contentAt! > listAt) return this.#versionOf(own.contentAt)
      return isDue ? this.#versionOf(isDated ? listAt : own.contentAt) : undefined
    }
    if (!isDated) return this.#change === 'changed' || isOwn || leftMs <= 0 ? this.#versionOf(own.contentAt) : undefined
    if (own.contentAt! > listAt) return this.#versionOf(own.contentAt)
    // The file was replaced while this server was down, or was touched to end a conflict.
    if (isOwn || (leftMs <= 0 && own.modifiedAt! > listAt)) {
      own.contentAt = Math.max(timeMs, listAt + 1)
      return this.#versionOf(own.contentAt)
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

  /** Release 3ca5e60c reads the time of the content in the author: keep this form while it may be in a fleet. */
  #versionOf(contentAt: number | undefined): Version {
    const file = this.#origin
    if (contentAt === undefined) return { author: file }
    return { author: `${file} of ${printTime(contentAt)}`, content: { file, at: contentAt } }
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

type Version = Pick<Listing, 'author' | 'content'>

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
