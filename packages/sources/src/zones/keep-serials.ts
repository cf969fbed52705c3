import { dirname } from 'node:path'
import { isDeepStrictEqual } from 'node:util'
import type { Server } from '@windrose/core'
import { fieldsOf } from '@windrose/fleet'
import { readNumberedContents, readSerials, serialFor, serialsFile, type ZoneSerials } from '@windrose/snapshot'
import { SerialMemory, watchLosses } from './serial-memory.ts'

/**
 * Agrees on the serials of zones with the other servers: each publishes the serial of its content, and the greatest one for the same
 * content counts. `SerialMemory` finds when unchanged content needs a new one, and `serialFor` chooses it in the next compilation.
 */
export function keepSerials(server: Server): void {
  const { host, served, loader, fleet, lifecycle, stateDir } = server
  const { clock } = host
  const shared = fleet.parts.share('serials', { read: fieldsOf })
  const saved = readSerials(host.disk, stateDir, clock.wallMs() / 1000)
  const zones = new Map(Object.entries(saved).map(([apex, known]) => [apex, new SerialMemory(known)]))
  const hasGivenUp = watchLosses()
  let published: object = {}
  const file = new SerialsFile(server)
  lifecycle.onStop(() => file.settled)

  function step(): void {
    const { copies } = served.current.compiled
    if (copies.length + zones.size === 0) return
    const now = { seconds: clock.wallMs() / 1000, livedMs: fleet.clock.now() }
    const living = new Set(fleet.peers.flatMap(({ key, kind, isAlive }) => (kind === 'server' && isAlive ? key : [])))
    const parts = shared.all()
    const isInformed =
      server.catchUp.isServed && (server.stores.length === 0 || fleet.replication.replicator.reachesStore)
    const isClockWrong = fleet.problems.all.some(({ kind, subject }) => kind === 'clock_wrong' && subject === '')
    if (hasGivenUp(living, now.livedMs)) for (const zone of zones.values()) zone.doubtBefore(now.livedMs)

    const own = Object.fromEntries(copies.map(({ apex, hash, serial }) => [apex, { hash, serial }]))
    for (const [apex, content] of Object.entries(own)) {
      const reports = parts.flatMap(({ server: { key }, body }) =>
        readNumberedContents(body, apex, now.seconds).map((content) => ({ ...content, isAlive: living.has(key) })),
      )
      zones
        .getOrInsertComputed(apex, () => new SerialMemory({ own: content, others: [] }))
        .observe(content, { reports, isInformed, isClockWrong }, now)
    }
    // A zone may return, as after a rollback. The clock then gives a greater serial, once it has passed the last one.
    for (const [apex, zone] of zones) if (!(apex in own) && zone.greatest < now.seconds) zones.delete(apex)
    if (!isDeepStrictEqual(own, published)) shared.publish(own, true)
    published = own

    const next = Object.fromEntries(
      [...zones].flatMap(([apex, zone]) => zone.known(now).map((serials) => [apex, serials])),
    )
    const hasChanged = !isDeepStrictEqual(next, loader.serials.current)
    if (hasChanged || file.isFailing) file.save(next)
    if (!hasChanged) return
    loader.serials.set(next)
    const isBehind = copies.some(
      ({ apex, hash, serial }) => apex in next && serialFor(hash, next[apex], now.seconds) !== serial,
    )
    if (isBehind) void loader.zoneRenewer.renewZones()
  }

  // The state directory may be a backup, or the last process may have failed to write it. That does not hold for a takeover.
  const startedMs = fleet.clock.now() - (clock.wallMs() - host.process.startedAt)
  if (lifecycle.ownsState.current) for (const zone of zones.values()) zone.doubtBefore(startedMs)
  clock.every(POLL_MS, step)
  served.followFiles(step)
  step()
}

const POLL_MS = 500

/** Writes the latest serials in the background. A crash may lose them, which is why the next process doubts the file. */
class SerialsFile {
  readonly #server: Server
  #waiting: ZoneSerials | undefined
  /** Resolves when all writes until now have ended. */
  settled: Promise<void> = Promise.resolve()
  isFailing = false

  constructor(server: Server) {
    this.#server = server
  }

  save(serials: ZoneSerials): void {
    if (this.#waiting === undefined) this.settled = this.settled.then(() => this.#write())
    this.#waiting = serials
  }

  async #write(): Promise<void> {
    const { host, stateDir, log } = this.#server
    const file = serialsFile(stateDir)
    const text = JSON.stringify(this.#waiting)
    this.#waiting = undefined
    try {
      await host.disk.makeFolder(dirname(file))
      await host.disk.replace(file, text, 0o644)
      this.isFailing = false
    } catch (err) {
      if (!this.isFailing)
        log.error({ event: 'serials_not_saved', err }, `${file} not saved: secondaries may transfer zones again`)
      this.isFailing = true
    }
  }
}
