import { statSync, utimes } from 'node:fs'
import type { Answering } from '@windrose/answering'
import { SecondaryZone, type ZoneUpdate } from '@windrose/answering'
import type { FileContents } from '@windrose/config'
import { readTsigKey } from '@windrose/config'
import { nameKey, printName, readSoaTimes, type SoaTimes } from '@windrose/dns'
import type { FoundProblem, Problems } from '@windrose/fleet'
import type { TsigKey } from '@windrose/nameserver'
import type { Compiled, PendingZoneCompiler, Served } from '@windrose/snapshot'
import { readText, type Source, type Value } from '@windrose/system'
import type { Loader } from '../../core/server.ts'
import type { Logger } from '../../host/log/log.ts'
import { sourceAddress } from './source-address.ts'

type Transfer = Compiled['configuration']['transfers'][number]

/** Follows the zones that are transferred from primaries. */
export class FollowedZones {
  readonly #contents: Value<FileContents>
  readonly #expired: Value<readonly string[]>
  readonly #log: Logger
  readonly #now: () => number
  readonly #zones = new Map<string, { readonly secondary: SecondaryZone; readonly transfer: Transfer }>()
  /** The SOA numbers of the served copies, by file. */
  #served: ReadonlyMap<string, SoaTimes | undefined> = new Map()
  #stopHearing = (): void => undefined

  constructor(loader: Pick<Loader, 'pendingZones' | 'expiredZones'>, log: Logger, now: () => number) {
    this.#contents = loader.pendingZones
    this.#expired = loader.expiredZones
    this.#log = log
    this.#now = now
  }

  /** Follows the zones of the configuration. Their problems are listed in `problems` while they last. */
  open(
    served: Served,
    pendingZones: PendingZoneCompiler,
    answering: Source<Answering | undefined>,
    problems: Problems,
  ): void {
    const applyConfiguration = (): void => this.#setZones(served.current.compiled, pendingZones)
    served.followFiles(applyConfiguration)
    applyConfiguration()
    // The first look asks again: a NOTIFY may have gone to the process before this one.
    let isFirst = true
    const poll = setInterval(() => {
      if (this.#zones.size > 0 && answering.current !== undefined) {
        const notified = answering.current.takeNotified()
        for (const { secondary, transfer } of this.#zones.values()) {
          if (isFirst || notified === 'all' || notified.has(nameKey(transfer.apex))) secondary.refresh()
        }
        isFirst = false
      }
      problems.set('zone_not_refreshed', this.#findProblems())
      problems.set('primary_failing', this.#findFailingPrimaries())
      this.#findExpired()
    }, POLL_MS)
    poll.unref()
    this.#stopHearing = () => clearInterval(poll)
  }

  /** The transferred zone with this apex, in lower case with a final dot. */
  find(apex: string): SecondaryZone | undefined {
    return [...this.#zones.values()].find(({ transfer }) => printName(transfer.apex).toLowerCase() === apex)?.secondary
  }

  stop(): void {
    this.#stopHearing()
    for (const { secondary } of this.#zones.values()) secondary.stop()
  }

  #setZones({ configuration, contents }: Compiled, pendingZones: PendingZoneCompiler): void {
    const { transfers } = configuration
    const zones = new Set(configuration.zones.map(({ apex }) => apex))
    // A copy with errors is not served, and has to be sent again.
    const copies = transfers.filter(({ apex }) => zones.has(printName(apex)))
    this.#served = new Map(copies.map(({ file }) => [file, readSoaTimes(startOf(contents.get(file)))]))
    for (const [file, { secondary, transfer }] of this.#zones) {
      // Configurations are compiled again after each transfer, so compare by value.
      if (transfers.some((one) => JSON.stringify(one) === JSON.stringify(transfer))) continue
      secondary.stop()
      this.#zones.delete(file)
    }
    for (const transfer of transfers) {
      if (this.#zones.has(transfer.file)) continue
      const { apex, primaries, file, keyFile } = transfer
      const secondary = new SecondaryZone({
        apex,
        primaries,
        sourceFor: (primary) => sourceAddress(configuration.listen, primary),
        readKey: () => (keyFile === undefined ? undefined : readKey(keyFile)),
        now: this.#now,
        served: () => this.#served.get(file),
        isRefused: () => {
          const text = this.#contents.current.get(file)
          return text !== undefined && pendingZones.isRefused(file, text)
        },
        // The file's time is when a primary last confirmed it, so a zone also expires across restarts.
        confirmedAt: statSync(file, { throwIfNoEntry: false })?.mtimeMs ?? this.#now(),
        onConfirmed: () => touch(file, this.#now()),
        onZone: (update) => this.#take(transfer, update),
      })
      this.#zones.set(file, { secondary, transfer })
    }
  }

  #take({ apex, file }: Transfer, { from, serial, text }: ZoneUpdate): void {
    const zone = printName(apex)
    const message = `${zone} transferred from ${from.address} port ${from.port}: serial ${serial}`
    this.#log.info({ event: 'zone_transferred', zone, primary: from.address, serial }, message)
    this.#contents.set(new Map([...this.#contents.current, [file, new TextEncoder().encode(text)]]))
  }

  #findExpired(): void {
    const expired = [...this.#zones.values()]
      .filter(({ secondary }) => secondary.isExpired)
      .map(({ transfer }) => printName(transfer.apex))
    if (expired.join() !== this.#expired.current.join()) this.#expired.set(expired)
  }

  #findFailingPrimaries(): readonly FoundProblem[] {
    return [...this.#zones.values()].flatMap(({ secondary: { failure, failures }, transfer }): FoundProblem[] => {
      if (failure !== undefined || failures.length === 0) return []
      const zone = printName(transfer.apex)
      const message = `some primaries of ${zone} fail: ${failures.join('; ')}`
      // A primary that copies from another one lags for a moment after each change.
      return [{ level: 'warn', subject: zone, message, afterMs: 10_000 }]
    })
  }

  #findProblems(): readonly FoundProblem[] {
    return [...this.#zones.values()].flatMap(({ secondary, transfer }) => {
      const { failure, serial, isExpired } = secondary
      if (failure === undefined) return []
      const zone = printName(transfer.apex)
      const state =
        serial === undefined
          ? 'it is not served'
          : `still serving serial ${serial}${isExpired ? ' past its SOA expire time' : ''}`
      const level = serial === undefined || isExpired ? 'error' : 'warn'
      return [{ level, subject: zone, message: `cannot transfer ${zone} from a primary, ${state}: ${failure}` }]
    })
  }
}

/** The longest delay of a NOTIFY. */
const POLL_MS = 250

/** The start of a zone's text, with its SOA record. */
function startOf(text: Uint8Array = new Uint8Array()): string {
  return Buffer.from(text.subarray(0, 4096)).toString('latin1')
}

function touch(file: string, now: number): void {
  // If this fails, the copy could not be saved either, which is logged.
  utimes(file, now / 1000, now / 1000, () => undefined)
}

function readKey(file: string): TsigKey {
  const key = readTsigKey(readText(file))
  if ('problem' in key) throw new Error(`${file} ${key.problem}`)
  return key
}
