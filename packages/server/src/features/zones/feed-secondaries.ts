import { dirname } from 'node:path'
import { isDeepStrictEqual } from 'node:util'
import { type Name, readName } from '@windrose/dns'
import { fieldsOf } from '@windrose/fleet'
import {
  type CompiledCopy,
  isOutdated,
  readContents,
  readSerials,
  serialFor,
  serialsFile,
  type ZoneSerials,
} from '@windrose/snapshot'
import type { Server } from '../../core/server.ts'
import { sourceAddress } from './source-address.ts'

/**
 * Notifies secondaries of changed zones, and agrees on serials with the other servers: each server publishes the serial of its
 * content, and the greatest one for the same content counts.
 */
export function feedSecondaries({ host, served, loader, fleet, answering, stateDir, log }: Server): void {
  const { disk, clock } = host
  const shared = fleet.parts.share('serials', { read: fieldsOf })
  let serials: ZoneSerials = readSerials(disk, stateDir, clock.wallMs() / 1000)
  let isPublished = false
  const notified = new Map<string, number>()

  function keepSerials(): void {
    const { copies } = served.current.compiled
    if (copies.length === 0) return
    const nowSeconds = clock.wallMs() / 1000
    const bodies = shared.all().map(({ body }) => body)
    const next = Object.fromEntries(
      copies.map(({ apex, hash, serial }) => {
        const received = bodies.flatMap((body) => readContents(body, apex, nowSeconds))
        // Without other servers, keep using what they sent last.
        return [apex, { own: { hash, serial }, others: received.length > 0 ? received : (serials[apex]?.others ?? []) }]
      }),
    )
    if (isPublished && isDeepStrictEqual(next, serials)) return
    isPublished = true
    serials = next
    save(next)
    shared.publish(Object.fromEntries(copies.map(({ apex, hash, serial }) => [apex, { hash, serial }])))
    const isBehind = copies.some(({ apex, hash, serial }) => serialFor(hash, next[apex], nowSeconds) !== serial)
    if (isBehind) void loader.zoneRenewer.renewZones()
  }

  function save(content: ZoneSerials): void {
    const file = serialsFile(stateDir)
    try {
      disk.makeFolder(dirname(file))
      // Not a StateFile, which writes in the background: the next compilation reads the file, and must not give the same serial
      // to other content.
      disk.replaceSync(file, JSON.stringify(content))
    } catch (error) {
      log.error({ event: 'serials_not_saved', err: error }, `${file} not saved: secondaries may transfer zones again`)
    }
  }

  function notify(): void {
    if (answering.current === undefined) return
    for (const copy of served.current.compiled.copies) {
      if (!served.current.snapshot.copies?.includes(copy)) continue
      // A copy that is being made again is not worth a transfer.
      if (notified.get(copy.apex) === copy.serial || isOutdated(copy, served.runTimeRecords)) continue
      notified.set(copy.apex, copy.serial)
      for (const address of copy.notify) void notifyOne(copy, address)
    }
  }

  async function notifyOne({ apex, serial, key }: CompiledCopy, to: CompiledCopy['notify'][number]): Promise<void> {
    const from = sourceAddress(served.current.compiled.configuration.listen, to)
    const failure = await host.sendNotify(to, { apex: readName(apex) as Name, key, from, now: clock.wallMs })
    const zone = { zone: apex, secondary: to.address, serial }
    const subject = `secondary ${to.address} port ${to.port}`
    if (failure === undefined)
      log.info({ event: 'secondary_notified', ...zone }, `${subject} notified: ${apex} has serial ${serial}`)
    else {
      const message = `${subject} not notified of ${apex}: ${failure}; it will poll after the SOA refresh interval`
      log.warn({ event: 'secondary_not_notified', ...zone }, message)
    }
  }

  clock.every(POLL_MS, keepSerials)
  served.followFiles(() => {
    keepSerials()
    notify()
  })
  answering.follow(notify)
  let isHeard = served.current.snapshot.unheard === undefined
  served.follow(() => {
    if (isHeard || served.current.snapshot.unheard !== undefined) return
    isHeard = true
    notify()
  })
  keepSerials()
}

const POLL_MS = 500
