import { readTsigKey } from '@windrose/config'
import type { Server } from '@windrose/core'
import { formatName, nameKey, readSoaTimes, type SoaTimes } from '@windrose/dns'
import type { FoundProblem } from '@windrose/fleet'
import type { TsigKey } from '@windrose/nameserver'
import type { Compiled } from '@windrose/snapshot'
import { type Disk, loadText, type Machine } from '@windrose/system'
import { SecondaryZone, type ZoneUpdate } from './secondary-zone.ts'
import { sourceAddress } from './source-address.ts'

type Transfer = Compiled['configuration']['transfers'][number]

/** Follows the zones that are transferred from primaries. Their problems are listed while they last. */
export class FollowedZones {
  readonly #server: Server
  readonly #zones = new Map<string, { readonly secondary: SecondaryZone; readonly transfer: Transfer }>()
  /** The SOA numbers of the served copies, by file. */
  #served: ReadonlyMap<string, SoaTimes | undefined> = new Map()
  #hasTakenNotified = false

  constructor(server: Server) {
    const { host, lifecycle, served, fleet } = server
    this.#server = server
    served.followFiles(() => this.#setZones())
    this.#setZones()
    host.clock.every(POLL_MS, () => {
      this.#refreshNotified()
      fleet.problems.set('zone_not_refreshed', this.#findProblems())
      fleet.problems.set('primary_failing', this.#findFailingPrimaries())
      this.#findExpired()
    })
    // A transfer may end after the server has stopped.
    lifecycle.onStop(() => {
      for (const { secondary } of this.#zones.values()) secondary.stop()
    })
  }

  /** The transferred zone with this apex, in lower case with a final dot. */
  find(apex: string): SecondaryZone | undefined {
    return this.#zones.values().find(({ transfer }) => formatName(transfer.apex).toLowerCase() === apex)?.secondary
  }

  #refreshNotified(): void {
    const answering = this.#server.answering.current
    if (this.#zones.size === 0 || answering === undefined) return
    const notified = answering.takeNotified()
    // The first time, all zones ask again: a NOTIFY may have gone to the process before this one.
    const isFirst = !this.#hasTakenNotified
    this.#hasTakenNotified = true
    for (const { secondary, transfer } of this.#zones.values()) {
      if (isFirst || notified === 'all' || notified.has(nameKey(transfer.apex))) secondary.refresh()
    }
  }

  #setZones(): void {
    const { host, served, loader } = this.#server
    const { configuration, contents } = served.current.compiled
    const { transfers } = configuration
    const zones = new Set(configuration.zones.map(({ apex }) => apex))
    // A copy with errors is not served, and has to be sent again.
    const copies = transfers.filter(({ apex }) => zones.has(formatName(apex)))
    this.#served = new Map(copies.map(({ file }) => [file, readSoaTimes(startOf(contents.get(file)))]))
    for (const [file, { secondary, transfer }] of this.#zones) {
      // Configurations are compiled again after each transfer, so compare by value.
      if (transfers.some((configured) => JSON.stringify(configured) === JSON.stringify(transfer))) continue
      secondary.stop()
      this.#zones.delete(file)
    }
    for (const transfer of transfers) {
      if (this.#zones.has(transfer.file)) continue
      const { apex, primaries, file, keyFile } = transfer
      const secondary = new SecondaryZone(host, {
        apex,
        primaries,
        sourceFor: (primary) => sourceAddress(configuration.listen, primary),
        readKey: async () => (keyFile === undefined ? undefined : readKey(host.disk, keyFile)),
        served: () => this.#served.get(file),
        isRefused: () => {
          const text = loader.pendingZones.current.get(file)
          return text !== undefined && loader.pendingZoneCompiler.isRefused(file, text)
        },
        confirmedAt: readConfirmedAt(host, file),
        // If this fails, the copy could not be saved either, which is logged.
        onConfirmed: () => void host.disk.touch(file, host.clock.wallMs()).catch(() => undefined),
        onZone: (update) => this.#take(transfer, update),
      })
      this.#zones.set(file, { secondary, transfer })
    }
  }

  #take({ apex, file }: Transfer, { from, serial, text }: ZoneUpdate): void {
    const { log, loader } = this.#server
    const zone = formatName(apex)
    const message = `${zone} transferred from ${from.address} port ${from.port}: serial ${serial}`
    log.info({ event: 'zone_transferred', zone, primary: from.address, serial }, message)
    loader.pendingZones.set(new Map([...loader.pendingZones.current, [file, new TextEncoder().encode(text)]]))
  }

  #findExpired(): void {
    const { expiredZones } = this.#server.loader
    const expired = this.#zones
      .values()
      .filter(({ secondary }) => secondary.isExpired)
      .map(({ transfer }) => formatName(transfer.apex))
      .toArray()
    if (expired.join() !== expiredZones.current.join()) expiredZones.set(expired)
  }

  #findFailingPrimaries(): readonly FoundProblem[] {
    return [...this.#zones.values()].flatMap(({ secondary: { failure, failures }, transfer }): FoundProblem[] => {
      if (failure !== undefined || failures.length === 0) return []
      const zone = formatName(transfer.apex)
      const message = `some primaries of ${zone} fail: ${failures.join('; ')}`
      // A primary that copies from another one lags for a moment after each change.
      return [{ level: 'warn', subject: zone, about: { zones: [zone] }, message, afterMs: 10_000 }]
    })
  }

  #findProblems(): readonly FoundProblem[] {
    return [...this.#zones.values()].flatMap(({ secondary, transfer }) => {
      const { failure, serial, isExpired } = secondary
      if (failure === undefined) return []
      const zone = formatName(transfer.apex)
      const state =
        serial === undefined
          ? 'it is not served'
          : `still serving serial ${serial}${isExpired ? ' past its SOA expire time' : ''}`
      const level = serial === undefined || isExpired ? 'error' : 'warn'
      return [
        {
          level,
          subject: zone,
          about: { zones: [zone] },
          message: `cannot transfer ${zone} from a primary, ${state}: ${failure}`,
        },
      ]
    })
  }
}

/** The longest delay of a NOTIFY. */
const POLL_MS = 250

/** The start of a zone's text, with its SOA record. */
function startOf(text: Uint8Array = new Uint8Array()): string {
  return Buffer.from(text.subarray(0, 4096)).toString('latin1')
}

/** The file's time is when a primary last confirmed it, so a zone also expires across restarts. */
async function readConfirmedAt({ disk, clock }: Machine, file: string): Promise<number> {
  try {
    return (await disk.stat(file)).mtimeMs
  } catch {
    return clock.wallMs()
  }
}

async function readKey(disk: Disk, file: string): Promise<TsigKey> {
  const key = readTsigKey(await loadText(disk, file))
  if ('problem' in key) throw new Error(`${file} ${key.problem}`)
  return key
}
