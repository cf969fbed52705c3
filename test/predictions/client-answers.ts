import { containsAddress, readAddress, readPrefix } from '@windrose/ip'
import { isOff, namesOf } from './loss-settings.ts'
import { FAMILIES } from './simulated-fleet.ts'
import { CLIENTS, SITES, siteOf } from './world.ts'

/*
 * What clients get on the wire, and where they are in truth.
 */

/** One network for each part of the address space that a configuration can tell apart. The last is in no database. */
export const NETWORKS = [
  '5.1.0.0/24',
  '5.1.128.0/24',
  '2a00:1::/56',
  '5.2.0.0/24',
  '5.2.128.0/24',
  '8.1.0.0/24',
  '14.1.0.0/24',
  '99.0.0.0/24',
]

/** Another network in the same part, because some policies choose by client. */
export function neighbourOf(network, i) {
  if (network.includes(':')) return network.replace('::/', `:${i}::/`)
  return network.replace(/\d+(?=\.0\/24)/, (third) => `${Number(third) ^ (i % 128)}`)
}

export const addressOf = (network) => network.split('/')[0]

function contains(prefix, network) {
  const outer = readPrefix(prefix).prefix
  const address = readAddress(addressOf(network))
  return outer.address.length === address.length && containsAddress(outer, address)
}

/** Undefined if the databases do not know the network. */
function placeOf({ geo }, network) {
  const i = CLIENTS.findIndex(({ prefix }) => contains(prefix, network))
  return i < 0 ? undefined : CLIENTS[(i + (geo.databases[0] === 'moved.mmdb' ? 1 : 0)) % CLIENTS.length]
}

export function isInArea(settings, network, area = 'all') {
  if (area === 'all') return true
  if (area.includes('/')) return contains(area, network)
  const [kind, code] = area.split(':')
  if (code !== undefined) return placeOf(settings, network)?.[kind] === code
  return settings.geo.areas[area].some((part) => isInArea(settings, network, part))
}

/** On a great circle. A client without a known place is near every site. */
export function distanceKm(settings, network, site) {
  const place = placeOf(settings, network)
  if (place === undefined) return 0
  const radians = [place.latitude, place.longitude, ...SITES[site]].map((degrees) => (degrees * Math.PI) / 180)
  const [north1, east1, north2, east2] = radians
  const cosine = Math.sin(north1) * Math.sin(north2) + Math.cos(north1) * Math.cos(north2) * Math.cos(east1 - east2)
  return 6371 * Math.acos(cosine)
}

/**
 * Asks for each name, network and family so many times: in turn with a resolver in the network, and with a client subnet from a
 * resolver elsewhere. Returns one entry for each name and network, with its `answers` by family.
 */
export function askClients(fleet, times, { names = namesOf(fleet.settings), networks = NETWORKS } = {}) {
  const { settings, draw, world } = fleet
  return names.flatMap(({ name, service }) => {
    const { ecs } = settings.server ?? {}
    const usesSubnet = !isOff(ecs) && !Array.isArray(ecs) && !isOff(settings.services[service.split('/')[0]]?.ecs)
    const ask = (network, family, i) => {
      const client = neighbourOf(network, i === 0 ? 0 : draw.between(0, 9999))
      const resolver = addressOf(i % 2 === 1 && usesSubnet ? draw.pick(NETWORKS) : client)
      const subnet = i % 2 === 1 ? client : undefined
      return fleet.resolve({ name, family, resolver, subnet }, draw.pick(world.servers))
    }
    return networks.map((network) => {
      const answersOf = (family) => [family, Array.from({ length: times }, (_, i) => ask(network, family, i))]
      return { name, service, network, answers: Object.fromEntries(FAMILIES.map(answersOf)) }
    })
  })
}

export function sitesIn({ answers }) {
  return [...new Set(Object.values(answers).flat(2).map(siteOf))]
}

export function formatClient({ name, network, answers }) {
  const print = (family) => [...new Set(answers[family].map((addresses) => addresses.join(' ') || 'nothing'))]
  return `${network} gets for ${name} A: ${print('ipv4').join(' | ')}, AAAA: ${print('ipv6').join(' | ')}`
}

/** The families in which a client got an address among these answers. */
export function familiesOf(clients, { name, network }) {
  const { answers } = clients.find((client) => client.name === name && client.network === network)
  return FAMILIES.filter((family) => answers[family].some((addresses) => addresses.length > 0))
}

/**
 * How a client fares in the families that it had: `left` if an answer has no healthy address, `mixed` if it also gets dead
 * ones, `served` otherwise. An empty AAAA answer is no loss where IPv4 chooses the site (docs/decisions/one-site-for-both-families.md).
 */
export function fareOf(settings, { answers, service }, families, isHealthy) {
  const followsIpv4 =
    families.includes('ipv4') && settings.services[service.split('/')[0]]?.missing_family !== 'next_site'
  const counted = families.flatMap((family) =>
    answers[family].filter((addresses) => addresses.length > 0 || family === 'ipv4' || !followsIpv4),
  )
  if (counted.some((addresses) => !addresses.some(isHealthy))) return 'left'
  return Object.values(answers).flat(2).every(isHealthy) ? 'served' : 'mixed'
}

/** Whether some clients get an empty answer on purpose. */
export function turnsClientsAway({ services }) {
  return Object.values(services).some(({ policy }) => JSON.stringify(policy).includes('"nodata"'))
}
