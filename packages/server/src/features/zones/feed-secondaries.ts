import { mkdirSync } from 'node:fs'
import { dirname } from 'node:path'
import { isDeepStrictEqual } from 'node:util'
import type { Answering } from '@windrose/answering'
import { sendNotify } from '@windrose/answering'
import { type Name, readName } from '@windrose/dns'
import { type Fleet, partOf } from '@windrose/fleet'
import {
  type CompiledCopy,
  isOutdated,
  readContents,
  readSerials,
  type Served,
  serialFor,
  serialsFile,
  type ZoneRenewer,
  type ZoneSerials,
} from '@windrose/snapshot'
import type { Machine, Source } from '@windrose/system'
import { replaceFileSync } from '@windrose/system'
import type { Logger } from '../../host/log/log.ts'
import { sourceAddress } from './source-address.ts'

interface Surroundings {
  readonly host: Machine
  readonly served: Served
  readonly zoneRenewer: ZoneRenewer
  readonly fleet: Pick<Fleet, 'replicator' | 'publish'>
  readonly answering: Source<Answering | undefined>
  readonly log: Logger
  /** Epoch milliseconds. */
  readonly now: () => number
}

/**
 * Notifies secondaries of changed zones, and agrees on serials with the other servers: each server publishes the serial of its
 * content, and the greatest one for the same content counts. Returns a function that stops this.
 */
export function feedSecondaries({ host, served, zoneRenewer, fleet, answering, log, now }: Surroundings): () => void {
  const { stateDir } = served.current.compiled.configuration
  let serials: ZoneSerials = readSerials(host.disk, stateDir, now() / 1000)
  let isPublished = false
  const notified = new Map<string, number>()

  function keepSerials(): void {
    const { copies } = served.current.compiled
    if (copies.length === 0) return
    const bodies = [...fleet.replicator.received.values()].map((received) => partOf(received, 'serials'))
    const next = Object.fromEntries(
      copies.map(({ apex, hash, serial }) => {
        const received = bodies.flatMap((body) => readContents(body, apex, now() / 1000))
        // Without other servers, keep using what they sent last.
        return [apex, { own: { hash, serial }, others: received.length > 0 ? received : (serials[apex]?.others ?? []) }]
      }),
    )
    if (isPublished && isDeepStrictEqual(next, serials)) return
    isPublished = true
    serials = next
    save(next)
    fleet.publish('serials', Object.fromEntries(copies.map(({ apex, hash, serial }) => [apex, { hash, serial }])))
    const isBehind = copies.some(({ apex, hash, serial }) => serialFor(hash, next[apex], now() / 1000) !== serial)
    if (isBehind) void zoneRenewer.renewZones()
  }

  function save(content: ZoneSerials): void {
    const file = serialsFile(stateDir)
    try {
      mkdirSync(dirname(file), { recursive: true })
      // Not in the background: the next compilation reads it, and must not give the same serial to other content.
      replaceFileSync(file, JSON.stringify(content))
    } catch (error) {
      log.error({ event: 'serials_not_saved', err: error }, `${file} not saved: secondaries may transfer zones again`)
    }
  }

  function notify(): void {
    if (answering.current === undefined) return
    for (const copy of served.current.compiled.copies) {
      // A copy that is being made again is not worth a transfer.
      if (notified.get(copy.apex) === copy.serial || isOutdated(copy, served.runTimeRecords)) continue
      notified.set(copy.apex, copy.serial)
      for (const address of copy.notify) void tell(copy, address)
    }
  }

  async function tell({ apex, serial, key }: CompiledCopy, to: CompiledCopy['notify'][number]): Promise<void> {
    const from = sourceAddress(served.current.compiled.configuration.listen, to)
    const failure = await sendNotify(to, { apex: readName(apex) as Name, key, from, now })
    const zone = { zone: apex, secondary: to.address, serial }
    const subject = `secondary ${to.address} port ${to.port}`
    if (failure === undefined)
      log.info({ event: 'secondary_notified', ...zone }, `${subject} notified: ${apex} has serial ${serial}`)
    else {
      const message = `${subject} not notified of ${apex}: ${failure}; it will poll after the SOA refresh interval`
      log.warn({ event: 'secondary_not_notified', ...zone }, message)
    }
  }

  const poll = setInterval(keepSerials, POLL_MS)
  poll.unref()
  served.followFiles(() => {
    keepSerials()
    notify()
  })
  answering.follow(notify)
  keepSerials()
  return () => clearInterval(poll)
}

const POLL_MS = 500
