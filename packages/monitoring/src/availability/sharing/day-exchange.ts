import type { Server } from '@windrose/core'
import { CLOCK_TOLERANCE_MS, type SharedPart } from '@windrose/fleet'
import { utcDayOf } from '@windrose/history'
import { writerKey } from '@windrose/system'
import { allowDiskError, DAYS_KEPT } from '../day-files.ts'
import type { ShareRecorder } from '../share-recorder.ts'
import { serializeCoverages } from './coverage.ts'
import { DayIndex } from './day-index.ts'
import {
  type DayRequest,
  type DayResponse,
  type DaysPart,
  FILE_LENGTH_MAX,
  REQUESTED_DAYS_MAX,
  RESPONSES_MAX,
  readDaysPart,
} from './days-part.ts'
import { fillDayGaps } from './fill-gaps.ts'
import { type WantedDay, WantedDays } from './wanted-days.ts'

/** A response ends with the day that passes this length. While the responses have it together, further requests wait. */
const RESPONSE_LENGTH = 512 * 1024
const TIMEOUT_MS = 30_000

/**
 * Fills the gaps of this server's history from the other servers (A14). Each publishes how much data it has for each day, and requests
 * a day if another server has more. So the stores hold only data in transit, and any server that has a day can pass it on.
 */
export class DayExchange {
  readonly #server: Server
  readonly #recorder: ShareRecorder
  readonly #index: DayIndex
  readonly #wanted = new WantedDays()
  readonly #part: SharedPart<DaysPart>
  #open: { readonly request: DayRequest; readonly wants: readonly WantedDay[]; readonly at: number } | undefined
  #responses: readonly DayResponse[] = []
  /** The open request and the responses, as they were last published. */
  #publishedIds = ''
  #isBusy = false

  constructor(server: Server, recorder: ShareRecorder) {
    this.#server = server
    this.#recorder = recorder
    this.#index = new DayIndex(recorder, server.stateFile('availability.json'), server.log)
    this.#part = server.fleet.parts.share('days', { read: readDaysPart })
  }

  /** The days for which another server has more data than this one. */
  get lacking(): readonly number[] {
    return [...new Set(this.#wanted.all.flatMap(({ day, leadMs }) => (leadMs > 0 ? day : [])))]
  }

  async beat(): Promise<void> {
    const { lifecycle } = this.#server
    if (this.#isBusy || !lifecycle.ownsState.current || this.#recorder.slot === 0) return
    this.#isBusy = true
    try {
      const others = this.#listOthers()
      const hasReceived = await this.#receive(others)
      if (hasReceived || this.#recorder.slot !== this.#index.until) await this.#index.refresh(lifecycle.stopping)
      if (lifecycle.stopping.aborted) return
      this.#wanted.update(this.#index, new Map(others.entries().map(([key, { has }]) => [key, has])))
      this.#request()
      await this.#respond(others)
      this.#publish()
    } finally {
      this.#isBusy = false
    }
  }

  /** The parts of the servers that are heard, by their keys. The times of a server with another clock would fill the wrong gaps. */
  #listOthers(): ReadonlyMap<string, DaysPart> {
    const { fleet, host } = this.#server
    const others = new Map<string, DaysPart>()
    for (const { key, isAlive, ageMs, body } of fleet.peers) {
      const part = this.#part.of(key)
      const aheadMs = (body.time ?? Number.NaN) + ageMs - host.clock.wallMs()
      if (isAlive && part !== undefined && Math.abs(aheadMs) <= CLOCK_TOLERANCE_MS) others.set(key, part)
    }
    return others
  }

  /** Returns whether the open request has ended. */
  async #receive(others: ReadonlyMap<string, DaysPart>): Promise<boolean> {
    if (this.#open === undefined) return false
    const { request, wants, at } = this.#open
    const { host, lifecycle } = this.#server
    const other = others.get(request.to)
    const files = other?.responses.find(({ id }) => id === request.id)?.files
    if (files === undefined && other !== undefined && host.clock.monotonicMs() - at < TIMEOUT_MS) return false
    this.#open = undefined
    for (const [i, want] of wants.slice(0, files?.length || wants.length).entries()) {
      this.#wanted.noteAttempt(want, host.clock.monotonicMs(), Boolean(files?.[i]))
      if (files?.[i] && !lifecycle.stopping.aborted) await this.#take(want, Buffer.from(files[i], 'base64'))
    }
    return true
  }

  async #take({ day, server }: WantedDay, packed: Uint8Array): Promise<void> {
    const { days } = this.#recorder
    const rows = await days.files.unpackForeign(packed, day)
    if (rows === 'damaged') {
      const message = `availability of ${utcDayOf(day)} from ${server} ignored: it is damaged or too large`
      this.#server.log.warn({ event: 'entry_refused', key: server }, message)
      return
    }
    await days
      .merge(day, rows, (own, other) => fillDayGaps(own, other, this.#recorder.slot - day))
      .catch(allowDiskError)
  }

  #request(): void {
    if (this.#open !== undefined) return
    const { host, id } = this.#server
    const at = host.clock.monotonicMs()
    const wants = this.#wanted.choose(at, REQUESTED_DAYS_MAX)
    if (wants.length === 0) return
    const request = { id: `${id} ${host.clock.wallMs()}`, to: wants[0]!.server, days: wants.map(({ day }) => day) }
    this.#open = { request, wants, at }
  }

  async #respond(others: ReadonlyMap<string, DaysPart>): Promise<void> {
    const self = writerKey({ kind: 'server', ...this.#server.self })
    const requests = [...others.values()].flatMap(({ request }) => (request?.to === self ? request : []))
    this.#responses = this.#responses.filter((response) => requests.some(({ id }) => id === response.id))
    for (const { id, days } of requests) {
      if (this.#responses.some((response) => response.id === id)) continue
      const length = lengthOf(this.#responses.flatMap(({ files }) => files))
      if (length >= RESPONSE_LENGTH || this.#responses.length >= RESPONSES_MAX) return
      // The other server needs to know which incident has cost what.
      this.#recorder.settle()
      const files: string[] = []
      for (const day of days) if (lengthOf(files) < RESPONSE_LENGTH) files.push(await this.#pack(day))
      this.#responses = [...this.#responses, { id, files }]
    }
  }

  async #pack(day: number): Promise<string> {
    if (!this.#index.coverages.has(day)) return ''
    const packed = await this.#recorder.days.pack(day).catch(allowDiskError)
    const file = Buffer.from(packed ?? []).toString('base64')
    return file.length <= FILE_LENGTH_MAX ? file : ''
  }

  #publish(): void {
    const request = this.#open?.request
    const responses = this.#responses
    const { coverages, until } = this.#index
    const has = serializeCoverages([...coverages].filter(([day]) => day <= until)).slice(0, DAYS_KEPT)
    const ids = [request, ...responses].map((message) => message?.id).join('\n')
    this.#part.publish({ has, request, responses }, ids !== this.#publishedIds)
    this.#publishedIds = ids
  }
}

function lengthOf(files: readonly string[]): number {
  return files.reduce((sum, { length }) => sum + length, 0)
}
