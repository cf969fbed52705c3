import { buildKey } from '@windrose/config'
import {
  composeMessage,
  formatName,
  formatRcode,
  formatRtype,
  MESSAGE_OCTETS_MAX,
  type Message,
  type Name,
  parseMessage,
  queryMessage,
  Rcode,
  Rtype,
} from '@windrose/dns'
import { ambientFrom, Exchange, Runtime, respond, type Snapshot } from '@windrose/nameserver'
import type { Service } from '@windrose/steering'
import type { Zone } from '@windrose/zone'

/**
 * Tests a snapshot before clients use it: queries the SOA of each zone, and A and AAAA of steered names. Returns a message for
 * the first unexpected answer. A name is not tried again if its zone and its service are among those that have passed `before`.
 *
 * This finds errors of the program. Errors in the configuration are found when the files are read.
 */
export function proveSnapshot(
  snapshot: Snapshot,
  zones: readonly Zone[],
  before = '',
): { readonly flaw: string } | { readonly proven: string } {
  const runtime = new Runtime(
    ambientFrom(() => 0),
    snapshot,
  )
  const exchange = new Exchange(new Uint8Array(0), new Uint8Array(MESSAGE_OCTETS_MAX))
  exchange.takeTransport(true)
  const ask = (qname: Name, qtype: number): string | undefined => flawOf(exchange, runtime, qname, qtype)
  const passed = new Set(before.split('\n'))
  const services = snapshot.services.map((service) => buildKey([service, snapshot.maps[service.clientMap]?.key]))
  const settings = buildKey(snapshot.settings)
  for (const { apex, steered, key } of zones) {
    const isKnown = passed.has(settings) && passed.has(key)
    let flaw = isKnown ? undefined : ask(apex, Rtype.SOA)
    for (const { owner, service } of steered.slice(0, STEERED_MAX)) {
      if (!isKnown || !passed.has(services[service] ?? key)) flaw ??= ask(owner, Rtype.A) ?? ask(owner, Rtype.AAAA)
    }
    if (flaw !== undefined) return { flaw }
  }
  return { proven: [settings, ...services, ...zones.map(({ key }) => key)].join('\n') }
}

/** Maximum number of steered names to test in a zone: even a hundred thousand names use the same few services. */
const STEERED_MAX = 100

function flawOf(exchange: Exchange, runtime: Runtime, qname: Name, qtype: number): string | undefined {
  exchange.take(composeMessage(queryMessage({ qname, qtype })))
  const question = `${formatName(qname)} ${formatRtype(qtype)}`
  let length: number
  try {
    length = respond(exchange, runtime)
  } catch (error) {
    return `the new state cannot be served: ${question} fails with ${(error as Error).message}`
  }
  const response = parseMessage(exchange.out.subarray(0, length))
  if ('malformed' in response)
    return `the new state cannot be served: the answer to ${question} is ${response.malformed}`
  if (isExpected(response, qtype, runtime.snapshot.services)) return undefined
  return `the new state cannot be served: ${question} gives ${formatRcode(response.rcode)}`
}

function isExpected({ rcode, answers }: Message, qtype: number, services: readonly Service[]): boolean {
  if (rcode === Rcode.SERVFAIL) return services.some(mayFail)
  // Only steered names may have no answer. A CNAME endpoint may lead to a name that does not exist.
  return answers.length > 0 || (rcode === Rcode.NOERROR && qtype !== Rtype.SOA)
}

/** Whether SERVFAIL may be the right answer: without healthy endpoints, or for an alias that leads to itself. */
function mayFail({ onAllDown, pools }: Service): boolean {
  return onAllDown === 'servfail' || pools.some(({ endpoints }) => endpoints.some(({ isAlias }) => isAlias === true))
}
