import { sendZone, sign } from '@windrose/answering'
import {
  composeMessage,
  formatName,
  formatRcode,
  type Message,
  type Name,
  parseMessage,
  queryMessage,
  type Rr,
  Rtype,
  readName,
  readSoa,
} from '@windrose/dns'
import { formatAddress } from '@windrose/ip'
import type { ServerMachine } from '../host/server-machine.ts'
import { ZONE } from './configuration.ts'

/*
 * What other name servers see of a server: answers of any type, and the copy of the zone. Records are lines: `www 192.0.2.1`.
 */

/** Sends a query for a label of the zone to a server. The apex has an empty label. Undefined if the server does not answer. */
export function resolve(
  server: ServerMachine,
  label: string,
  qtype: number,
): { readonly rcode: string; readonly records: readonly string[] } | undefined {
  if (!server.process?.isRunning) return undefined
  const response = server.dns?.respond(queryFor(label === '' ? `${ZONE}.` : `${label}.${ZONE}.`, qtype), SECONDARY) as
    | Uint8Array
    | undefined
  if (response === undefined) return undefined
  const { rcode, answers } = parseMessage(response) as Message
  return { rcode: formatRcode(rcode), records: answers.flatMap(formatRecord) }
}

/** The A and TXT records that a secondary gets by AXFR. Undefined if it gets no copy. */
export function transfer(server: ServerMachine): readonly string[] | undefined {
  return transferWithSerial(server)?.records
}

interface Copy {
  readonly serial: number
  readonly records: readonly string[]
}

/** Judges ask twice a second, and the same copies give the same transfer. */
const TRANSFERS = new WeakMap<object, Copy>()

/** Transfers the zone from a server. Undefined if it does not run. */
export function transferWithSerial({ process, dns }: ServerMachine): Copy | undefined {
  if (!process?.isRunning || dns === undefined) return undefined
  const { copies = [], settings } = dns.runtime.snapshot
  if (TRANSFERS.has(copies)) return TRANSFERS.get(copies)
  const options = { copies, keys: settings.tsigKeys, sign, now: process.clock.wallMs, onTransfer: () => undefined }
  const messages = sendZone(queryFor(`${ZONE}.`, Rtype.AXFR), { source: SECONDARY, family: 4 }, options)
  if (messages === undefined) return undefined
  const answers = [...{ [Symbol.iterator]: () => messages }].flatMap(
    (message) => (parseMessage(message) as Message).answers,
  )
  const copy = { serial: readSoa(answers[0]!).serial, records: answers.flatMap(formatRecord) }
  TRANSFERS.set(copies, copy)
  return copy
}

const SECONDARY = Uint8Array.of(198, 51, 100, 53)
/** The setting that lets `transfer` succeed. */
export const SECONDARIES: object = { allow: [`${formatAddress(SECONDARY)}/32`] }

function formatRecord({ owner, rtype, rdata }: Rr): readonly string[] {
  const label = formatName(owner).slice(0, -ZONE.length - 2)
  if (rtype === Rtype.A || rtype === Rtype.AAAA) return [`${label} ${formatAddress(rdata)}`]
  return rtype === Rtype.TXT ? [`${label} ${Buffer.from(rdata.subarray(1))}`] : []
}

function queryFor(name: string, qtype: number): Uint8Array {
  return composeMessage(queryMessage({ qname: readName(name) as Name, qtype, id: 1 }))
}
