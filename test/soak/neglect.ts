/** What nobody repairs or renews during the year, and the judges of what people are told about it. */
import type { StatusBody } from '@windrose/api'
import { ADDRESSES, type Lab, SERVERS } from '../manual/lab/lab.ts'
import { type Message, ZONE } from './ageing-fleet.ts'

/** The vantage of the agent that dies. */
export const DOOMED = 'syd'
const DEAD_MACHINE = '192.0.2.31'
const DEAD_SITE = '203.0.113.30'

/** `status` and a message must have the kind, and name the subject. */
const FAULTS = [
  { kind: 'witness_lost', subject: `${DOOMED}/agent` },
  { kind: 'endpoint_stays_down', subject: DEAD_MACHINE },
  { kind: 'site_down', subject: 'wiki' },
] as const

/** Each lives so long that two rounds fall into its last sixth. A ticket must name the subject. */
const TOKEN = { subject: 'grafana', days: 100 }
const API = { subject: 'ns2.crt', days: 200 }
const STORE = { subject: `${ADDRESSES.ns2}:6380`, days: 340 }

/** Adds a service to the files of `init`, a token with an end, and short certificates for the API and the store of ns2. */
export async function prepareNeglect(lab: Lab): Promise<void> {
  const operator = lab.on('operator')
  const pools = { fra: ['192.0.2.30', DEAD_MACHINE, '192.0.2.32'], sin: [DEAD_SITE] }
  operator.merge('gslb/gslb.yaml', {
    sites: { sin: { at: [1.35, 103.99], country: 'SG' } },
    services: { wiki: { policy: 'nearest', checks: ['web'], pools } },
    zones: { [ZONE]: { steer: { wiki: 'wiki' } } },
  })
  await operator.run(`windrose keys token ${TOKEN.subject} --role read --for ${TOKEN.days}d --file ns1/windrose/tokens.yaml &&
    cp ns1/windrose/tokens.yaml ns2/windrose/`)
  for (const [file, { days }] of Object.entries({ 'ns2/windrose/ns2': API, 'ns2/redis/windrose': STORE })) {
    await operator.run(`openssl req -x509 -CA operator/ca.crt -CAkey operator/ca.key -days ${days} -subj /CN=ns2 \
      -key ${file}.key -out ${file}.crt -addext basicConstraints=CA:FALSE -addext subjectAltName=IP:${ADDRESSES.ns2}`)
  }
}

export async function breakForGood(lab: Lab): Promise<void> {
  await lab.on(`agent-${DOOMED}`).run('systemctl kill --signal=KILL windrose-agent')
  for (const address of [DEAD_MACHINE, DEAD_SITE]) await lab.setFailing(address, true)
}

/** The faults that a server does not show. */
export function findUnshown(statuses: readonly StatusBody[]): string[] {
  return statuses.flatMap(({ problems, notes = [], incidents }, i) => {
    const shown = [...problems, ...notes, ...incidents.map((incident) => ({ ...incident, kind: 'site_down' }))]
    return FAULTS.filter(
      ({ kind, subject }) =>
        !shown.some((problem) => problem.kind === kind && JSON.stringify(problem).includes(subject)),
    ).map(({ kind, subject }) => `the status of ${SERVERS[i]} lacks ${kind} of ${subject}`)
  })
}

/** The faults whose alert was never sent, or was resolved at any time. */
export function findClosed(messages: readonly Message[]): string[] {
  return FAULTS.flatMap(({ kind, subject }) => {
    const ofKind = messages.filter((message) => message.kind === kind)
    const first = ofKind.findIndex(({ status, text }) => status === 'down' && text.includes(subject))
    if (first < 0) return `nobody was told of ${kind} of ${subject}`
    const end = ofKind
      .slice(first)
      .find((message) => message.status === 'up' && message.subject === ofKind[first]!.subject)
    return end === undefined ? [] : `${kind} of ${subject} was resolved: ${end.text}`
  })
}

/** The credentials that end between these days, and have no open ticket. */
export function findUntold(messages: readonly Message[], today: number, nextDay: number): string[] {
  const tickets = messages.filter(({ kind, severity }) => kind === 'credential_expires' && severity === 'ticket')
  const open = tickets.filter(
    ({ subject }, i) => !tickets.slice(i).some((later) => later.status === 'up' && later.subject === subject),
  )
  return [TOKEN, API, STORE]
    .filter(({ subject, days }) => today < days && days <= nextDay && !open.some(({ text }) => text.includes(subject)))
    .map(({ subject, days }) => `${subject} ends on day ${days} without a ticket`)
}
