/**
 * A name server in a few words, for this package's tests: zones as master files, services as site and address, clients as
 * prefix and nearest sites. It is asked as a resolver asks, octets to octets.
 */

import { generateKeyPairSync, type KeyObject, sign } from 'node:crypto'
import {
  Algorithm,
  composeClientSubnet,
  composeMessage,
  EdnsOption,
  type EdnsOptionValue,
  formatRr,
  keyTag,
  type Message,
  type Name,
  nameKey,
  parseMessage,
  Rclass,
  type Rr,
  Rtype,
  rclassOf,
  readMasterFile,
  readName,
  rtypeOf,
} from '@windrose/dns'
import { readAddress, readPrefix } from '@windrose/ip'
import { createSiteShares, plainHealth, setHealth, type Verdict } from '@windrose/steering'
import { buildZone, childApexes, linkZones, rebuildZone, type Zone, zoneRecords } from '@windrose/zone'
import { Counter } from '../counters.ts'
import { createSignatures } from '../dnssec/signature-table.ts'
import type { ZoneSigner } from '../dnssec/signing.ts'
import { Exchange } from '../exchange.ts'
import { createGains } from '../protection/gain-limit.ts'
import type { ProtectionMemory } from '../protection/protection.ts'
import { respond, SILENCE } from '../respond.ts'
import { ambientFrom, Runtime } from '../runtime.ts'
import { type ResponseSettings, UDP_PAYLOAD } from '../settings.ts'
import type { Snapshot } from '../snapshot.ts'
import { composeBodies } from '../static/compose-bodies.ts'
import { ACME_SERVICE, WHOAMI_SERVICE } from '../steered/built-in-services.ts'
import { asciiOctets, textRdata } from '../wire/text-record.ts'
import {
  type ClientsSource,
  endpointsOf,
  readClients,
  readServices,
  readVerdicts,
  type ServiceSources,
  servicesWithClients,
  sitesOf,
} from './fixture-services.ts'

export interface FixtureSource {
  /** By apex. SOA and NS are added. */
  readonly zones: Readonly<Record<string, string>>
  /** By absolute owner name: the service, `whoami`, or `acme`. */
  readonly steer?: Readonly<Record<string, string>>
  readonly services?: ServiceSources
  /** By owner: the TXT values that are set at run time. */
  readonly challenges?: Readonly<Record<string, readonly string[]>>
  readonly clients?: ClientsSource
  readonly settings?: Partial<ResponseSettings>
  /** By apex: the key that signs the zone. */
  readonly signed?: Readonly<Record<string, KeyPair>>
}

export interface QueryParts {
  /** `PREFIX`, or `FAMILY/SOURCE/SCOPE/HEX` for options that a prefix cannot express. */
  readonly ecs?: string
  /** The resolver's address. Default 198.51.100.53. */
  readonly from?: string
  readonly tcp?: boolean
  /** Sends EDNS with this payload size. With `ecs`, `options` or `dnssecOk` the default is 1232. */
  readonly payload?: number
  readonly dnssecOk?: boolean
  readonly version?: number
  readonly options?: readonly EdnsOptionValue[]
  readonly message?: Partial<Message>
}

const SHOWN_BY_FAST_CHECK: unique symbol = Symbol.for('fast-check/toStringMethod')

export class Fixture {
  readonly snapshot: Snapshot
  readonly runtime: Runtime
  /** The next draws; 0 when there are no more. */
  readonly draws: number[] = []
  readonly #endpoints: ReadonlyMap<string, number>
  readonly #source: FixtureSource

  constructor(source: FixtureSource) {
    this.#source = source
    const sources = source.services ?? {}
    const services = readServices(sources)
    this.#endpoints = new Map(services.flatMap(endpointsOf).map((endpoint) => [endpoint.label, endpoint.index]))
    const built = Object.entries(source.zones).map(([apex, text]) => readZone(apex, text, source))
    const zones = linkZones(withChildren(built))
    this.snapshot = {
      revision: 'abc',
      zones,
      bodies: composeBodies(zones),
      services,
      maps: [source, ...servicesWithClients(sources)].map(({ clients }) => readClients(clients, sitesOf(sources))),
      health: readVerdicts(sources),
      epochs: new Int32Array(new SharedArrayBuffer(services.length * 4)),
      aliases: new Map(),
      challenges: new Map(
        Object.entries(source.challenges ?? {}).map(([owner, texts]) => [
          nameKey(nameOf(owner)),
          texts.map((text) => textRdata([asciiOctets(text)])),
        ]),
      ),
      shares: createSiteShares(sitesOf(sources).length),
      settings: { ...SETTINGS, ...source.settings },
      ...(source.signed === undefined
        ? {}
        : {
            signing: {
              signers: Object.keys(source.zones).map((apex) => source.signed![apex]?.signer),
              table: createSignatures(0),
            },
          }),
    }
    this.runtime = new Runtime(
      {
        ...ambientFrom(() => this.draws.shift() ?? 0),
        protection: GUARD,
        sign: (handle, data) => signWith(handle as KeyObject, data),
      },
      this.snapshot,
    )
    if (source.signed !== undefined) this.now = Math.floor(Date.now() / 1000)
  }

  /** Epoch seconds. */
  get now(): number {
    return this.runtime.protection!.seconds
  }

  set now(seconds: number) {
    this.runtime.protection!.setTime(seconds * 1000)
  }

  /** Sends a query `NAME TYPE [CLASS]` and returns the response. Fails if there is none or it is malformed. */
  ask(question: string, parts: QueryParts = {}): Message {
    return parse(this.send(composeQuery(question, parts), parts))
  }

  /** The response to any octets; undefined if there is none. */
  send(packet: Uint8Array, parts: QueryParts = {}): Uint8Array | undefined {
    const exchange = exchangeOf(packet, parts, parts.tcp ? EXCHANGES.tcp : EXCHANGES.udp)
    const length = respond(exchange, this.runtime)
    return length === SILENCE ? undefined : exchange.out.slice(0, length)
  }

  /** The addresses of names outside the zones. */
  setAliases(aliases: Snapshot['aliases']): void {
    this.runtime.take({ ...this.snapshot, aliases })
  }

  /** Changes a verdict, and so the epoch of the service. */
  setVerdict(label: string, verdict: Verdict): void {
    const index = this.#endpoints.get(label)!
    setHealth(this.snapshot.health, index, plainHealth(verdict))
    for (const service of this.snapshot.services) {
      if (endpointsOf(service).some((endpoint) => endpoint.index === index)) this.snapshot.epochs[service.index]!++
    }
  }

  /** The text that is shown for a counterexample. */
  [SHOWN_BY_FAST_CHECK](): string {
    return JSON.stringify(this.#source, undefined, 1)
  }

  count(counter: Exclude<keyof typeof Counter, 'rcodes'>): number {
    return this.runtime.counters[Counter[counter]]!
  }
}

//----------- Questions and answers -------------------------------------------

/** No transport has a larger buffer for a response. */
function createExchange(tcp = false): Exchange {
  return new Exchange(new Uint8Array(0), new Uint8Array(tcp ? 65535 : 4096))
}

/** As a transport, all fixtures use one exchange for every packet. */
const EXCHANGES = { udp: createExchange(), tcp: createExchange(true) }

export function exchangeOf(packet: Uint8Array, parts: QueryParts, exchange = createExchange(parts.tcp)): Exchange {
  // Memory after the message, as transports have it. It must not be read.
  const padded = new Uint8Array(packet.length + 64).fill(0xee)
  padded.set(packet)
  exchange.take(padded)
  const source = readAddress(parts.from ?? '198.51.100.53')!
  exchange.length = packet.length
  exchange.source.fill(0xee)
  exchange.source.set(source)
  exchange.family = source.length === 4 ? 4 : 6
  exchange.takeTransport(parts.tcp ?? false)
  return exchange
}

export function composeQuery(question: string, parts: QueryParts = {}): Uint8Array {
  const [qname, qtype, qclass] = question.split(' ')
  const options = [...(parts.options ?? [])]
  if (parts.ecs !== undefined) options.push({ code: EdnsOption.CLIENT_SUBNET, data: subnetOf(parts.ecs) })
  const hasEdns = [parts.payload, parts.dnssecOk, parts.version].some((part) => part !== undefined)
  const edns = {
    payloadSize: parts.payload ?? 1232,
    version: parts.version ?? 0,
    dnssecOk: parts.dnssecOk ?? false,
    options,
  }
  return composeMessage({
    ...QUERY,
    questions: [{ qname: nameOf(qname!), qtype: rtypeOf(qtype!)!, qclass: rclassOf(qclass ?? 'IN') ?? Number(qclass) }],
    ...(hasEdns || options.length > 0 ? { edns } : {}),
    ...parts.message,
  })
}

export function parse(octets: Uint8Array | undefined): Message {
  if (octets === undefined) throw new Error('there is no response')
  const message = parseMessage(octets)
  if ('malformed' in message) throw new Error(message.malformed)
  return message
}

/** The records of a section as lines of a master file. */
export function lines(records: readonly Rr[]): string[] {
  return records.map(formatRr)
}

/** The client subnet option of a response as `FAMILY ADDRESS-OCTETS/SOURCE/SCOPE`; undefined if there is none. */
export function subnet(message: Message): string | undefined {
  const data = message.edns?.options.find(({ code }) => code === EdnsOption.CLIENT_SUBNET)?.data
  return data && `${(data[0]! << 8) | data[1]!} ${data.slice(4).join('.')}/${data[2]}/${data[3]}`
}

/** The scope of the response; undefined without a client subnet. */
export function scope(message: Message): number | undefined {
  return message.edns?.options.find(({ code }) => code === EdnsOption.CLIENT_SUBNET)?.data[3]
}

/** The key for aliases. */
export function nameKeyOf(text: string): string {
  return nameKey(nameOf(text))
}

export function nameOf(text: string): Name {
  const name = readName(text)
  if ('problem' in name) throw new Error(`${text}: ${name.problem}`)
  return name
}

export function subnetOf(text: string): Uint8Array {
  const raw = /^(\d+)\/(\d+)\/(\d+)\/([0-9a-f]*)$/.exec(text)
  if (raw !== null) {
    const address = (raw[4]!.match(/../g) ?? []).map((octet) => Number.parseInt(octet, 16))
    return Uint8Array.of(0, Number(raw[1]), Number(raw[2]), Number(raw[3]), ...address)
  }
  const { prefix } = readPrefix(text)!
  const family = prefix.address.length === 4 ? 1 : 2
  return composeClientSubnet({ family, sourceLength: prefix.length, scopeLength: 0, address: prefix.address })
}

const QUERY: Message = {
  id: 0x1234,
  qr: false,
  opcode: 0,
  aa: false,
  tc: false,
  rd: false,
  ra: false,
  z: false,
  ad: false,
  cd: false,
  rcode: 0,
  questions: [],
  answers: [],
  authorities: [],
  additionals: [],
}

//----------- Zones, services, clients ----------------------------------------

/** Shared by all fixtures. Fixtures with a rate limit use their own client addresses. */
const GUARD: ProtectionMemory = { gains: createGains(1), cookieSecret: new Uint8Array(16) }

const SETTINGS: ResponseSettings = {
  udpPayload: UDP_PAYLOAD,
  clientSubnet: true,
  nsid: new Uint8Array(0),
  version: new Uint8Array(0),
  hostname: new Uint8Array(0),
  cookieSecrets: [],
  tsigKeys: [],
  primaries: undefined,
  rateLimit: { mode: 'off', octets: 1_000_000, exempt: undefined },
  tcpKeepalive: 0,
}

/** Two records that every zone needs. The last number is the TTL of negative answers. */
export const APEX_RECORDS = '$TTL 300\n@ 3600 SOA ns1 hostmaster 1 7200 1800 1209600 60\n@ NS ns1\n'

const BUILT_IN: Readonly<Record<string, { index: number; answers: readonly number[] }>> = {
  whoami: { index: WHOAMI_SERVICE, answers: [Rtype.A, Rtype.AAAA, Rtype.TXT] },
  acme: { index: ACME_SERVICE, answers: [Rtype.TXT] },
}

function readZone(apex: string, text: string, source: FixtureSource): Zone {
  const position = { file: 'zone', line: 1, column: 1 }
  const origin = nameOf(apex)
  const { records, problems } = readMasterFile({ file: 'zone', text: `${APEX_RECORDS}${text}\n`, origin })
  const services = Object.keys(source.services ?? {})
  const steered = Object.entries(source.steer ?? {})
    .filter(([owner]) => `.${owner}`.endsWith(`.${apex}`))
    .map(([owner, service]) => {
      const { index, answers } = BUILT_IN[service] ?? {
        index: services.indexOf(service),
        answers: [Rtype.A, Rtype.AAAA],
      }
      return { owner: nameOf(owner), service: index, position, answers }
    })
  const key = source.signed?.[apex]
  const dnskey = { owner: origin, rtype: Rtype.DNSKEY, rclass: Rclass.IN, ttl: 300, position }
  const whole = key === undefined ? records : [...records, { ...dnskey, rdata: key.dnskey }]
  const built = buildZone({ apex: origin, records: whole, steered, position, isSigned: key !== undefined })
  const errors = [...problems, ...built.problems].filter(({ severity }) => severity === 'error')
  if (built.zone === undefined || errors.length > 0) throw new Error(errors.map(({ message }) => message).join('\n'))
  return built.zone
}

//----------- Keys ------------------------------------------------------------

/** A key that signs all records of a zone. */
export interface KeyPair {
  readonly signer: ZoneSigner
  readonly publicKey: KeyObject
  /** The rdata of its DNSKEY record. */
  readonly dnskey: Uint8Array
}

export function makeKey(kind: 'ecdsa' | 'ed25519' = 'ecdsa'): KeyPair {
  const { publicKey, privateKey } =
    kind === 'ecdsa' ? generateKeyPairSync('ec', { namedCurve: 'P-256' }) : generateKeyPairSync('ed25519')
  const { x, y = '' } = publicKey.export({ format: 'jwk' })
  const algorithm = kind === 'ecdsa' ? Algorithm.ECDSAP256SHA256 : Algorithm.ED25519
  const halves = [x!, y].map((half) => Buffer.from(half, 'base64url'))
  const dnskey = Uint8Array.from([1, 1, 3, algorithm, ...halves[0]!, ...halves[1]!])
  const key = { algorithm, tag: keyTag(dnskey), signatureOctets: 64, hashA: 1, hashB: 2, handle: privateKey }
  return { signer: { zoneKeys: [key], entryKeys: [key] }, publicKey, dnskey }
}

function signWith(key: KeyObject, data: Uint8Array): Uint8Array {
  return key.asymmetricKeyType === 'ec'
    ? sign('sha256', data, { key, dsaEncoding: 'ieee-p1363' })
    : sign(null, data, key)
}

function withChildren(zones: readonly Zone[]): readonly Zone[] {
  return childApexes(zones.map(({ apex }) => apex)).map((children, i) =>
    children.length === 0 ? zones[i]! : rebuildZone({ ...zones[i]!, children }, zoneRecords(zones[i]!)),
  )
}
