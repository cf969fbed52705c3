import { formatName, Rtype } from '@windrose/dns'
import { recordsAt } from '@windrose/zone'
import type { NameServerState } from './ask-name-server.ts'
import type { DelegatedZone, DelegationFinding } from './delegated-zone.ts'

/** Finds problems of each name server, and differences between them. */
export function compareNameServers(
  { apex, zones, hasOwnSerials }: DelegatedZone,
  states: readonly NameServerState[],
): readonly DelegationFinding[] {
  const zone = formatName(apex)
  const answering = states.filter(({ udp }) => udp === undefined)
  const keys = recordsAt(zones, apex, Rtype.DNSKEY)
    .map(({ rdata }) => rdata.toHex())
    .sort()
  return [
    ...states.flatMap((state) => checkAlone(state, zone)),
    ...answering
      .filter(({ dnskeys }) => dnskeys !== undefined && dnskeys.join() !== keys.join())
      .map((state): DelegationFinding => {
        const message = `${nameOf(state)} serves DNSKEY records that differ from this configuration`
        return { level: 'error', message, hint: 'copy the folder with the keys to every server, and reload' }
      }),
    ...compare(
      hasOwnSerials === true ? [] : answering,
      ({ serial }) => String(serial),
      'SOA serials differ',
      'copy the zone file to every server, and reload',
    ),
    ...compare(
      // If a service draws between sites, answers differ by chance, so they are not compared.
      answering.filter(({ samples }) => samples.length > 0 && new Set(samples.map(String)).size === 1),
      ({ samples }) => samples[0]!.join('+') || 'no address',
      'steered answers differ',
      'see "windrose status" on each server: its problems, and whether it is in sync with the others',
    ),
  ]
}

function checkAlone(state: NameServerState, zone: string): readonly DelegationFinding[] {
  const { udp, tcp } = state
  if (udp !== undefined && tcp !== undefined) {
    if (/ENETUNREACH|EADDRNOTAVAIL/.test(udp)) {
      const hint = 'run this on a machine with both address families'
      return [{ level: 'warn', message: `${nameOf(state)} was not asked: this machine cannot reach its network`, hint }]
    }
    const hint = 'serve the zone there and open port 53, or remove the name server from the parent and the zone file'
    return [{ level: 'error', message: `${nameOf(state)} does not answer for ${zone}: ${udp}`, hint }]
  }
  return [
    ['UDP', udp],
    ['TCP', tcp],
  ].flatMap(([transport, reason]) => {
    if (reason === undefined) return []
    const message = `${nameOf(state)} does not answer over ${transport}: ${reason}`
    return [{ level: 'error', message, hint: `open port 53 for ${transport}` }]
  })
}

function compare(
  states: readonly NameServerState[],
  textOf: (state: NameServerState) => string,
  what: string,
  hint: string,
): readonly DelegationFinding[] {
  if (new Set(states.map(textOf)).size < 2) return []
  const values = states.map((state) => `${textOf(state)} at ${nameOf(state)}`)
  return [{ level: 'warn', message: `${what}: ${values.join(', ')}`, hint }]
}

function nameOf({ host, address }: NameServerState): string {
  return `${formatName(host)} (${address})`
}
