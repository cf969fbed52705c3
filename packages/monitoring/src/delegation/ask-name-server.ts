import { equalNames, formatRcode, type Message, type Name, Rcode, type Rr, Rtype } from '@windrose/dns'
import type { DnsClient, NoResponse, ServerAddress } from '@windrose/dns-client'

/** The answers of one name server of the zone. */
export interface NameServerState {
  readonly host: Name
  readonly address: string
  /** What is wrong with its answers over UDP or TCP; undefined if nothing. */
  readonly udp: string | undefined
  readonly tcp: string | undefined
  readonly serial: number | undefined
  /** Rdata in hexadecimal, sorted. Undefined if it did not answer. */
  readonly dnskeys: readonly string[] | undefined
  /** The answers to the sample question, as texts. */
  readonly samples: readonly (readonly string[])[]
}

/** A question whose answers are compared, and how often to ask it: steering may answer at random. */
export interface SampleQuestion {
  readonly qname: Name
  readonly qtype: number
  readonly format: (records: readonly Rr[]) => readonly string[]
}

/** Asks one name server for all records that are compared. Never rejects. */
export async function askNameServer(
  dns: DnsClient,
  apex: Name,
  host: Name,
  server: ServerAddress,
  sample: SampleQuestion | undefined,
): Promise<NameServerState> {
  const ask = async (qname: Name, qtype: number, tcp = false): Promise<Message | string> => {
    try {
      const response = await dns.ask({ ...server, qname, qtype, tcp, timeoutMs: ANSWER_MS })
      if (response.rcode !== Rcode.NOERROR && response.rcode !== Rcode.NXDOMAIN)
        return `returned ${formatRcode(response.rcode)}`
      return response.aa ? response : 'is not authoritative'
    } catch (error) {
      return (error as NoResponse).reason
    }
  }
  const [udp, tcp, keys] = await Promise.all([
    ask(apex, Rtype.SOA),
    ask(apex, Rtype.SOA, true),
    ask(apex, Rtype.DNSKEY),
  ])
  const samples =
    sample === undefined || typeof udp === 'string'
      ? []
      : await Promise.all(Array.from({ length: SAMPLES }, () => ask(sample.qname, sample.qtype)))
  return {
    host,
    address: server.address,
    udp: typeof udp === 'string' ? udp : undefined,
    tcp: typeof tcp === 'string' ? tcp : undefined,
    serial: typeof udp === 'string' ? undefined : serialOf(udp.answers, apex),
    dnskeys: typeof keys === 'string' ? undefined : keysIn(keys.answers),
    samples: samples.flatMap((response) => (typeof response === 'string' ? [] : [sample!.format(response.answers)])),
  }
}

/** The serial is the first of the five numbers at the end of an SOA. */
function serialOf(answers: readonly Rr[], apex: Name): number | undefined {
  const soa = answers.find(({ rtype, owner }) => rtype === Rtype.SOA && equalNames(owner, apex))
  return soa && Buffer.from(soa.rdata.subarray(-20)).readUInt32BE(0)
}

function keysIn(answers: readonly Rr[]): readonly string[] {
  return answers.flatMap(({ rtype, rdata }) => (rtype === Rtype.DNSKEY ? [rdata.toHex()] : [])).sort()
}

const ANSWER_MS = 3000
/** If a service draws between sites, all answers are equal only once in many hundred times. */
const SAMPLES = 5
