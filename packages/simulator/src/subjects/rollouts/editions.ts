import { Rtype } from '@windrose/dns'
import type { SimulatedHistory } from '../../history.ts'
import type { ServerMachine } from '../../host/server-machine.ts'
import { addressAt, type FleetLayout, OUTSIDE } from '../../layout.ts'
import type { Settings } from '../../world/configuration.ts'
import { CLOSED_PORT, FIRST_SITE_PORT } from '../../world/network.ts'
import { resolve } from '../../world/resolver.ts'
import { INIT_CHECK } from '../services/static-services.ts'

/** A configuration that somebody writes. Its TXT record `edition` shows which one a server answers with; the own files have 0. */
export interface Edition {
  readonly number: number
  readonly change: EditionChange
}

/** What each kind of edition changes beside its record. All of them add the name `applied`. */
const CHANGES: Record<EditionChange, (settings: Settings, number: number, layout: FleetLayout) => void> = {
  'only records': () => undefined,
  'another check that passes': (settings, number) => checkShopAt(settings, 8000 + number),
  'a check that fails': (settings) => checkShopAt(settings, CLOSED_PORT),
  'a check that passes only from the first site': (settings) => checkShopAt(settings, FIRST_SITE_PORT),
  'a service without endpoints for fed': (settings, _, layout) => steerFedTo(settings, layout, []),
  'dead addresses for fed': (settings, _, layout) =>
    steerFedTo(settings, layout, [addressAt(layout, OUTSIDE.site, SUBNET, 1)]),
  'an empty pool behind the fence': (settings, _, layout) => fillFence(settings, layout, []),
  'a dead IPv6 address behind the fence': (settings, _, layout) =>
    fillFence(settings, layout, [fencedAddresses(layout, 0)[0], `2001:db8:99::${SUBNET}`]),
  'a more patient check for busy': ({ checks }) => {
    checks['busy'] = { ...checks['busy'], down_after: '30s' }
  },
}

/** The changes that alter no answer for the worse. */
export const ROUTINE = ['only records', 'another check that passes'] as const
/** The change that makes a check slower. It needs `addBusy`. */
export const PATIENT = 'a more patient check for busy'
/** The changes that a rollout must let through. */
export const GOOD: readonly EditionChange[] = [...ROUTINE, PATIENT]
/** The changes that bring in a check which healthy endpoints fail. */
export const WRONG_CHECKS = ['a check that fails', 'a check that passes only from the first site'] as const
/** The changes that leave a name without a healthy address. */
export const EMPTYING = ['a service without endpoints for fed', 'dead addresses for fed'] as const
/** The changes that leave fenced clients without an address. They need `addFenced`. */
export const EMPTYING_FENCE = ['an empty pool behind the fence', 'a dead IPv6 address behind the fence'] as const

/** The ways in which an edition differs from the first. */
export type EditionChange =
  typeof PATIENT | (typeof ROUTINE | typeof WRONG_CHECKS | typeof EMPTYING | typeof EMPTYING_FENCE)[number]

/** Whether an edition has one of these changes. The server's own files count as a change of records only. */
export function isAmong(changes: readonly EditionChange[], edition: Edition | undefined): boolean {
  return changes.includes(edition?.change ?? 'only records')
}

/** The promise that says whether an edition is applied. */
export function promiseOf(edition: Edition | undefined): 'C5' | 'C7' | 'R2' | 'R4' | 'R5' {
  if (isAmong(GOOD, edition)) return edition?.change === PATIENT ? 'C7' : 'R2'
  return isAmong(WRONG_CHECKS, edition) ? 'R4' : isAmong(EMPTYING, edition) ? 'R5' : 'C5'
}

/** Returns the addresses to which a bad edition does harm, if they are healthy. */
export function victimsOf(layout: FleetLayout, edition: Edition): readonly string[] {
  if (isAmong(WRONG_CHECKS, edition)) return shopAddresses(layout)
  return [isAmong(EMPTYING, edition) ? fedAddress(layout, 0) : fencedAddresses(layout, 0)[1]]
}

/** The addresses whose check changes from one edition to another, unless it only becomes more patient. */
export function retriedAddresses(
  { layout }: SimulatedHistory,
  from: Edition | undefined,
  to: Edition | undefined,
): readonly string[] {
  const changesShop = [from, to].some((edition) => isAmong(['another check that passes', ...WRONG_CHECKS], edition))
  const changesBusy = from?.change === PATIENT && to?.change !== PATIENT
  return [...(changesShop ? shopAddresses(layout) : []), ...(changesBusy ? busyAddresses(layout) : [])]
}

const SUBNET = 70
/** The time after which a new machine of the service `fed` is first probed. */
export const BOOT_MS = 6000

/** Returns the addresses of `shop`, which has one at each site, and answers with all that are up. */
export function shopAddresses(layout: FleetLayout): readonly string[] {
  return layout.sites.map((site) => addressAt(layout, site, SUBNET, 1))
}

/** Returns the address of a machine that registers at the service `fed`. */
export function fedAddress(layout: FleetLayout, host: number): string {
  return addressAt(layout, layout.sites[0]!, SUBNET, 10 + host)
}

/** Adds what the editions change to the own files. A start allows a broken guarantee, so they may have one. */
export function addFirstEdition({ layout, settings, addresses }: SimulatedHistory, hasBrokenGuarantee: boolean): void {
  const pools = Object.fromEntries(shopAddresses(layout).map((address, i) => [layout.sites[i]!, [address]]))
  checkShopAt(settings, 8000)
  settings.checks['booting'] = { ...settings.checks['tcp'], initial_delay: `${BOOT_MS / 1000}s` }
  settings.services['shop'] = { policy: 'all', checks: ['shop'], on_all_down: 'servfail', pools }
  settings.services['fed'] = { policy: 'all', checks: ['booting'], panic: 0, pools: { [layout.sites[0]!]: [] } }
  Object.assign(settings.zone.steer, { shop: 'shop', fed: 'fed' })
  settings.records.push('edition TXT 0')
  if (hasBrokenGuarantee) settings.more['guarantees'] = [{ service: 'shop', served_by: [layout.sites[0]] }]
  for (const address of [...shopAddresses(layout), fedAddress(layout, 0)]) addresses.push(address)
}

/** Adds `fenced`, which has both families at two sites. The clients at the first may use only their own. */
export function addFenced({ layout, settings }: SimulatedHistory): void {
  fillFence(settings, layout, fencedAddresses(layout, 0))
  settings.zone.steer['fenced'] = 'fenced'
}

function fencedAddresses(layout: FleetLayout, site: number): readonly [string, string] {
  return [addressAt(layout, layout.sites[site]!, SUBNET, 200), `2001:db8:${site + 1}::${SUBNET}`]
}

function fillFence({ services }: Settings, layout: FleetLayout, addresses: readonly string[]): void {
  const [inside, outside] = layout.sites as [string, string]
  const areas = { [`${addressAt(layout, inside, 255, 0)}/24`]: { sites: [inside], fence: 'on' }, default: [] }
  const pools = { [inside]: addresses, [outside]: fencedAddresses(layout, 1) }
  services['fenced'] = { policy: [{ geo: { areas } }, 'all'], checks: ['tcp'], pools }
}

/** Adds `busy`, and returns the addresses for a brown-out. One more stays well, so that the pool never fails. */
export function addBusy({ layout, settings }: SimulatedHistory): readonly string[] {
  settings.checks['busy'] = INIT_CHECK
  settings.services['busy'] = {
    policy: 'all',
    checks: ['busy'],
    panic: 0,
    pools: { [layout.sites[0]!]: busyAddresses(layout) },
  }
  settings.zone.steer['busy'] = 'busy'
  return busyAddresses(layout).slice(1)
}

/** Returns the time in which the check of an address follows a failure, in any edition. */
export function fallMs(layout: FleetLayout, address: string): number {
  return busyAddresses(layout).includes(address) ? 45_000 : 7000
}

function busyAddresses(layout: FleetLayout): readonly string[] {
  return Array.from({ length: 6 }, (_, i) => addressAt(layout, layout.sites[0]!, SUBNET, 210 + i))
}

/** Returns the settings of an edition. */
export function settingsOf({ layout, settings: first }: SimulatedHistory, { number, change }: Edition): Settings {
  const settings = structuredClone(first)
  CHANGES[change](settings, number, layout)
  settings.zone.steer['applied'] = 'shop'
  delete settings.more['guarantees']
  if (lacksLegacy(number)) delete settings.services['legacy']
  const { [renamedIn(0)]: store } = settings.services
  if (store !== undefined) {
    delete settings.services[renamedIn(0)]
    settings.services[renamedIn(number)] = store
    settings.zone.steer['store'] = renamedIn(number)
  }
  return { ...settings, records: first.records.map((line) => line.replace('edition TXT 0', `edition TXT ${number}`)) }
}

/** Whether an edition removes the service of `orphans.ts`, as every other one does. */
export function lacksLegacy(edition: number): boolean {
  return edition % 2 === 1
}

/** The name of the service of `renames.ts` in an edition. */
export function renamedIn(edition: number): string {
  return `store${edition % 3}`
}

/** Asks a server for the number of the edition that it serves. Undefined if the server does not answer. */
export function editionAt(server: ServerMachine): number | undefined {
  const [record] = resolve(server, 'edition', Rtype.TXT)?.records ?? []
  return record === undefined ? undefined : Number(record.split(' ')[1])
}

/** As quick as `init` writes it, so that it would take endpoints down before a rollout is aborted. */
function checkShopAt({ checks }: Settings, port: number): void {
  checks['shop'] = { type: 'tcp', port, interval: '2s', fast_interval: '1s', timeout: '500ms', rise: 4, fall: 2 }
}

function steerFedTo({ services, zone }: Settings, { sites }: FleetLayout, addresses: readonly string[]): void {
  services['other'] = { policy: 'all', checks: ['tcp'], pools: { [sites[0]!]: addresses } }
  zone.steer['fed'] = 'other'
}
