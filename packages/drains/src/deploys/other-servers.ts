import type { OtherServersBody } from '@windrose/api'
import { isLoopbackAddress, type Server } from '@windrose/core'
import { EdnsOption, isWithin, type Message, type Name, Rcode, Rtype, readName } from '@windrose/dns'
import { isListed, readAddress } from '@windrose/ip'
import { addressesOfHost, dnsAddresses, groupZones } from '@windrose/monitoring'
import { InfoCode } from '@windrose/nameserver'
import type { DrainedTarget } from '../overrides/obstacles/drained-target.ts'
import { listSurveys, type ServiceSurvey, type SurveyQuestion } from './survey-questions.ts'

type Other = OtherServersBody['servers'][number]

/**
 * Servers without a store do not know each other, but the NS records name them all. This asks each of them as the clients of a drained
 * target would, and returns those that may still hand it out (T7).
 */
export async function surveyOtherServers(
  server: Server,
  target: DrainedTarget,
  signal: AbortSignal,
): Promise<readonly Other[]> {
  const surveys = listSurveys(server.served.current, target)
  const byHost = new Map<string, readonly ServiceSurvey[]>()
  for (const { zones, names } of groupZones(server)) {
    const own = surveys.filter(({ qname }) => zones.some((zone) => isWithin(qname, readName(zone) as Name)))
    for (const name of own.length === 0 ? [] : names) byHost.set(name, [...(byHost.get(name) ?? []), ...own])
  }
  const listening = dnsAddresses(server)
  // A server that only this machine can query is not in the company of public name servers.
  const isLocal = !listening.isProxied && listening.addresses.every(isLoopbackAddress)
  const ending = new AbortController()
  const cancel = server.host.clock.after(SURVEY_MS, () => ending.abort())
  const asking = { server, signal: AbortSignal.any([signal, ending.signal]) }
  const found = [...byHost].slice(0, HOSTS_MAX).map(async ([host, own]): Promise<readonly Other[]> => {
    const addresses = (await addressesOfHost(server, host, !isLocal)).slice(0, ADDRESSES_MAX)
    const others = addresses.filter(
      (address) => !listening.addresses.includes(address) && (!isLocal || isLoopbackAddress(address)),
    )
    if (others.length === 0 && (isLocal || addresses.length > 0)) return []
    const states = await Promise.all(others.map((address) => surveyAddress({ ...asking, address }, own)))
    const state = STATES.find((candidate) => states.includes(candidate)) ?? 'silent'
    return state === 'moved' ? [] : [{ name: host.slice(0, -1), state }]
  })
  return (await Promise.all(found).finally(cancel)).flat()
}

/** A host has the first of these states that any of its addresses has. This machine may lack IPv6, so silence counts last. */
const STATES = ['handing_out', 'secondary', 'unknown', 'moved', 'silent'] as const

interface Asking {
  readonly server: Server
  readonly address: string
  readonly signal: AbortSignal
}

async function surveyAddress(asking: Asking, surveys: readonly ServiceSurvey[]): Promise<(typeof STATES)[number]> {
  for (const { qname, questions, hasTarget } of surveys) {
    for (let i = 0; i < questions.length; i += AT_ONCE) {
      const responses = await Promise.all(
        questions.slice(i, i + AT_ONCE).map((question) => ask(asking, qname, question)),
      )
      if (responses.every((response) => response === undefined)) return asking.signal.aborted ? 'unknown' : 'silent'
      if (responses.some((response) => response !== undefined && hasTarget(response)))
        return (await steers(asking, qname)) ? 'handing_out' : 'secondary'
    }
  }
  return surveys.every(({ isConclusive }) => isConclusive) ? 'moved' : 'unknown'
}

/**
 * Whether a drain could change the answers of a server. windrose does not tell its name, but it refuses a transfer over UDP as
 * "prohibited". Knot and BIND respond with other codes. A windrose server may also be a listed secondary.
 */
async function steers(asking: Asking, qname: Name): Promise<boolean> {
  const { copies = [] } = asking.server.served.current.snapshot
  const octets = readAddress(asking.address)!
  if (copies.some(({ allow }) => isListed(allow, octets, octets.length === 4 ? 4 : 6))) return false
  const response = await ask(asking, qname, { qtype: Rtype.AXFR })
  const error = response?.edns?.options.find(({ code }) => code === EdnsOption.EXTENDED_ERROR)
  return response?.rcode === Rcode.REFUSED && error?.data.join() === `0,${InfoCode.PROHIBITED}`
}

function ask({ server, address, signal }: Asking, qname: Name, question: SurveyQuestion): Promise<Message | undefined> {
  return server.host.dns
    .ask({ address, port: 53, qname, ...question, timeoutMs: QUERY_MS, tries: 3, signal })
    .catch(() => undefined)
}

const HOSTS_MAX = 32
const ADDRESSES_MAX = 4
const AT_ONCE = 8
const QUERY_MS = 2000
const SURVEY_MS = 20_000
