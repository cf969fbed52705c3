import { openQuery, RELAYED_MAX, type RelayedUpdate } from '@windrose/answering'
import { equalNames, formatName, formatRcode, type Message, parseMessage, Rcode } from '@windrose/dns'
import { formatAddress } from '@windrose/ip'
import { InfoCode, isSameKey, type TsigKey } from '@windrose/nameserver'
import { SharedUsage } from '@windrose/system'
import type { WithSources } from '../endpoints/source-writer.ts'
import { applyUpdate } from './apply-update.ts'
import { ChallengeRecords } from './challenge-records.ts'
import { composeResponse } from './compose-response.ts'
import { EndpointRecords } from './endpoint-records.ts'
import { readUpdate, readUpdateZone } from './read-update.ts'
import { ReplayGuard } from './replay-guard.ts'
import { checkZone, type SignedUpdate } from './signed-update.ts'
import { prohibited, type UpdateOutcome, updateRefusal } from './update-outcome.ts'
import { zoneRrset } from './zone-records.ts'

/** Answers DNS UPDATE (RFC 2136). The answering threads pass on only messages with a valid signature. */
export class UpdateHandler {
  /** Messages since the start. Copies of a message do not count. */
  readonly counts = { applied: 0, refused: 0 }
  readonly #server: WithSources
  readonly #replays = new ReplayGuard()
  readonly #waiting = new SharedUsage()

  constructor(server: WithSources) {
    this.#server = server
    server.sources.registry.followLists((_, forgotten) => this.#replays.forgetLists(forgotten))
  }

  /** Resolves with the signed response when the change is answered. Undefined if a reload has just removed the key. */
  async answer({ packet, source }: RelayedUpdate): Promise<Uint8Array | undefined> {
    const { served, log, host } = this.#server
    // The thread has checked the time.
    const { tsig, key, session } = openQuery(packet, served.current.snapshot.settings.tsigKeys, host.clock.wallMs) ?? {}
    if (tsig === undefined || key === undefined || session === undefined) return undefined
    const parsed = parseMessage(packet)
    const request = 'malformed' in parsed ? undefined : parsed
    const keyName = formatName(key.name).slice(0, -1)
    const signature = {
      keyName,
      mac: tsig.mac.toHex(),
      signedBy: (tsig.timers.readUIntBE(0, 6) + 1) * 1000,
    }
    const report = (outcome: UpdateOutcome): UpdateOutcome => {
      this.#report(outcome, keyName, request, formatAddress(source))
      return outcome
    }
    const apply = (): Promise<UpdateOutcome> =>
      this.#apply(parsed, key, signature).catch((err: unknown) => {
        log.error({ event: 'update_failed', key: keyName, err }, `update by key ${keyName} failed: ${err}`)
        return updateRefusal(Rcode.SERVFAIL, 'internal error: see the log of the server')
      })
    // Each waiting update takes room in the relay of a thread, which all keys share.
    const overuse = this.#waiting.findOveruse(WAITING, keyName, 1, RELAYED_MAX / 2)
    this.#waiting.add(WAITING, keyName, 1)
    const outcome =
      overuse === undefined
        ? await this.#replays.once(signature, () => apply().then(report))
        : report(updateRefusal(Rcode.SERVFAIL, overuse))
    this.#waiting.add(WAITING, keyName, -1)
    const response = composeResponse((packet[0]! << 8) | packet[1]!, request, tsig, outcome)
    return outcome?.isOutdated ? session.signLate(response, tsig) : session.sign(response)
  }

  async #apply(
    message: ReturnType<typeof parseMessage>,
    key: TsigKey,
    signature: Pick<SignedUpdate, 'mac' | 'signedBy'>,
  ): Promise<UpdateOutcome> {
    if ('malformed' in message) return updateRefusal(Rcode.FORMERR, message.malformed)
    const name = readUpdateZone(message)
    if ('rcode' in name) return name
    const { served } = this.#server
    const { zones, updates } = served.current.compiled.configuration
    const zone = formatName(name).toLowerCase()
    const isServed = zones.some(({ apex }) => apex.toLowerCase() === zone)
    const rule = updates.find((candidate) => equalNames(candidate.apex, name) && isSameKey(candidate.key, key))
    if (rule === undefined) {
      if (isServed) return prohibited(`the key is not listed under "updates" of ${zone}`)
      return updateRefusal(Rcode.NOTAUTH, `${zone} is not a zone of this server`, InfoCode.NOT_AUTHORITATIVE)
    }
    if (!isServed) return updateRefusal(Rcode.SERVFAIL, `${zone} has not been transferred yet`, InfoCode.NOT_READY)
    const update = readUpdate(name, message)
    if ('rcode' in update) return update
    const outside = checkZone(served, rule, update)
    if (outside !== undefined) return outside
    const signed = { ...signature, rule }
    const records =
      rule.site === undefined
        ? new ChallengeRecords(this.#server, signed, this.#replays)
        : new EndpointRecords(this.#server, signed, rule.site, this.#replays)
    return applyUpdate(update, records, (rr) => zoneRrset(served.current.snapshot.zones, rr))
  }

  #report(outcome: UpdateOutcome, key: string, request: Message | undefined, client: string): void {
    const { log } = this.#server
    const [question] = request?.questions ?? []
    const zone = question === undefined ? '' : formatName(question.qname)
    const subject = `update ${zone && `of ${zone} `}by key ${key} from ${client}`
    if (outcome === undefined) {
      this.counts.applied++
      log.info({ event: 'update_applied', zone, key, client }, `${subject} applied`)
      return
    }
    this.counts.refused++
    const rcode = formatRcode(outcome.rcode)
    log.warn({ event: 'update_refused', zone, key, client, rcode }, `${subject} refused (${rcode}): ${outcome.reason}`)
  }
}

const WAITING = 'updates that wait for their response'
