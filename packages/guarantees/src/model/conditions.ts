import { basename } from 'node:path'
import { checkForAddress } from '@windrose/config'
import { hasRoles, leavesOf } from '@windrose/health'
import { allSteps, type Endpoint, type Pool, type Service } from '@windrose/steering'
import { formatList } from '@windrose/text'
import { noticesFailure } from '../loss/loss.ts'
import { isFed } from '../pools.ts'
import type { ProofCase } from './row.ts'

/*
 * When the rows of `model.ts` apply, and their sentences.
 */

/** What a proof assumes about the location of clients. */
export function assumePlaces({ guarantee: { clients, claim }, configuration, service }: ProofCase): (string | false)[] {
  if (clients === undefined && claim.kind !== 'within') return []
  const { geo, server } = configuration
  const isByResolver = service.byResolver === true || !server.settings.clientSubnet
  const byDatabase = claim.kind === 'within' || clients!.some(({ kind }) => kind !== 'prefix')
  return [
    byDatabase &&
      `clients are where the geo databases place them (${geo.databases.map((path) => basename(path)).join(', ')})`,
    isByResolver
      ? 'a client is where its resolver is, since client subnets are not used'
      : 'a client without a usable subnet is where its resolver is',
    claim.kind === 'within' && 'distances are great circles, and clients without a known place have none',
  ]
}

/** What a proof assumes about the load at the sites. */
export function assumeLoad({ guarantee, configuration, tree, endpoints, room }: ProofCase): (string | false)[] {
  if (room === undefined) return []
  const own = new Set(tree.map(({ index }) => index))
  const isShared = ({ site }: Pool): boolean =>
    configuration.sites[site]?.capacity !== undefined && room.sites.includes(configuration.sites[site].name)
  const hasBoth = ['ipv4', 'ipv6'].every((family) => endpoints.some(({ kind }) => kind === family))
  return [
    room.isWeighed && 'load is spread over the clients like IPv4 addresses',
    hasBoth &&
      tree.some(({ missingFamily }) => missingFamily === 'next_site') &&
      'the load of IPv6 goes where that of IPv4 goes',
    configuration.services.some(({ index, pools }) => !own.has(index) && pools.some(isShared)) &&
      'other services leave this room free; a running server counts their load',
    guarantee.clients !== undefined && 'other clients leave this room free',
  ]
}

/** The pools of the tree that get endpoints at run time, as far as the file shows. */
function growingPools({ tree, configuration }: ProofCase): readonly { service: number; pool: Pool }[] {
  return tree.flatMap((service) =>
    service.pools.flatMap((pool) => (isFed(configuration, service, pool) ? { service: service.index, pool } : [])),
  )
}

/** Why endpoints from sources keep a guarantee from being proven, or false. */
export function doubtSources(proof: ProofCase): string | false {
  const { guarantee, configuration, isFile } = proof
  if (!isFile || guarantee.claim.kind !== 'survives' || guarantee.lost === 0) return false
  const blind = growingPools(proof).find(({ service }) => !noticesFailure(configuration.joinRules[service]!.rule))
  if (blind === undefined) return false
  const { name } = configuration.services[blind.service]!
  return `${name} has no check for the endpoints of sources, so they would stay in the answers when ${blind.pool.siteName} is down`
}

/** What a proof assumes about endpoints that are only known at run time. */
export function assumeSources(proof: ProofCase): (string | false)[] {
  const { guarantee, isFile, restsOnOrder, tree } = proof
  if (!isFile) return []
  const pools = growingPools(proof).map(({ pool }) => pool)
  const aliased = tree.flatMap((member) =>
    member.pools.filter(({ endpoints }) => endpoints.some(({ isAlias }) => isAlias)),
  )
  return [
    pools.some(({ endpoints }) => endpoints.length === 0) &&
      'sources fill the empty pools, in each address family of their service',
    (restsOnOrder || guarantee.claim.kind === 'survives') &&
      pools.some(({ endpoints }) => endpoints.length > 0) &&
      'sources add no address family to a pool',
    [...pools, ...aliased].some(({ minHealthy }) => minHealthy !== undefined) &&
      'pools with sources or aliases reach their min_healthy',
  ]
}

/** Why missing checks keep a guarantee from being proven, or false. */
export function doubtChecks({
  guarantee,
  configuration,
  endpoints,
  restsOnOrder,
  unnoticed,
}: ProofCase): string | false {
  if (unnoticed !== undefined)
    return `${unnoticed.id} has no check, so it would stay in the answers when its site is down`
  if (guarantee.claim.kind === 'survives' || !restsOnOrder || guarantee.lost === 0) return false
  const checked = new Set<number>()
  const unchecked = new Set<number>()
  for (const { index } of endpoints) {
    const { rule, site } = configuration.endpoints[index]!
    ;(noticesFailure(rule) ? checked : unchecked).add(site)
  }
  const mixed = [...checked].flatMap((site) => (unchecked.has(site) ? configuration.sites[site]!.name : []))
  return (
    mixed.length > 0 &&
    `only some endpoints at ${formatList(mixed, 5)} have a check, so no site is down as a whole there`
  )
}

/**
 * Why a loss of vantages keeps a guarantee from being proven, or false. Without votes, a living endpoint ranks no higher than a dead one.
 * One that is lost together with its vantages needs no votes.
 */
export function doubtVantages({
  guarantee: { claim, lost },
  configuration,
  endpoints,
  restsOnOrder,
}: ProofCase): string | false {
  if (claim.kind !== 'survives' && !restsOnOrder) return false
  const sites = configuration.sites.map(({ name }) => name)
  for (const named of configuration.checks) {
    const { name, vantages } = named
    if (
      !Array.isArray(vantages) ||
      vantages.length > (lost ?? sites.length) ||
      !vantages.every((vantage) => sites.includes(vantage))
    )
      continue
    const orphan = endpoints.find(({ index, label }) => {
      const { rule, site, checkAddress = label } = configuration.endpoints[index]!
      if (checkForAddress(configuration, named, checkAddress).vantages === undefined) return false
      return !vantages.includes(sites[site]) && leavesOf(rule).some(({ check, observe }) => check === name && !observe)
    })
    if (orphan) return `without ${formatList(vantages, 5)}, no vantage of check ${name} would vote on ${orphan.id}`
  }
  return false
}

/**
 * Why active and passive roles keep a guarantee from being proven, or false. A proof takes every endpoint that works for active. Only what
 * follows from fences holds whatever the roles are.
 */
export function doubtRoles({ guarantee, configuration, tree, endpoints, restsOnOrder }: ProofCase): string | false {
  if (guarantee.claim.kind !== 'survives' && !restsOnOrder) return false
  const names = new Set(configuration.checks.filter(hasRoles).map(({ name }) => name))
  if (names.size === 0) return false
  const rules = [
    ...endpoints.map(({ index }) => configuration.endpoints[index]!.rule),
    ...tree.flatMap((member) =>
      member.pools.some((pool) => isFed(configuration, member, pool))
        ? configuration.joinRules[member.index]!.rule
        : [],
    ),
  ]
  const leaf = rules.flatMap(leavesOf).find(({ check, observe }) => names.has(check) && !observe)
  return (
    leaf !== undefined && `check ${leaf.check} has "passive_when", and a passive endpoint takes no clients from another`
  )
}

/** What a proof assumes about the checks. */
export function assumeChecks({ guarantee: { claim, lost }, configuration, endpoints }: ProofCase): (string | false)[] {
  if (claim.kind !== 'survives' || lost === 0) return []
  const configured = endpoints.map(({ index }) => configuration.endpoints[index]!)
  const keeping = new Set(configuration.checks.flatMap(({ name, withoutData }) => (withoutData ? name : [])))
  const naming = new Set(configuration.checks.flatMap(({ name, vantages }) => (Array.isArray(vantages) ? name : [])))
  return [
    naming.size > 0 &&
      configured.some(({ rule }) => leavesOf(rule).some(({ check }) => naming.has(check))) &&
      'the "vantages" of checks vote, unless they are named after a lost site',
    configured.some(({ checkAddress }) => checkAddress !== undefined) && 'a check_address fails together with its site',
    keeping.size > 0 &&
      configured.some(({ rule }) => leavesOf(rule).some(({ check }) => keeping.has(check))) &&
      'another place still runs the checks that have "without_data: keep"',
  ]
}

/**
 * Why a setting that delays the return of a site keeps a guarantee from being proven, or false. A site that is up again, and still avoided,
 * is one more lost site, and there may be any number of them.
 */
export function doubtReturns({ restsOnOrder, guarantee }: ProofCase, setting: string): string | false {
  if (!restsOnOrder) return false
  const avoids = `${setting} keeps clients away from a site that is up again`
  if (guarantee.claim.kind === 'survives')
    return `clients get healthy addresses, but ${avoids}, so the others may lack room`
  return `${avoids}, so they may go farther; a fence prevents that`
}

/** The endpoints whose names are steered themselves, or do not exist. */
function strayNames({ configuration: { steeredTargets, missingTargets }, endpoints }: ProofCase): readonly Endpoint[] {
  return endpoints.filter(({ label, weight }) => weight > 0 && (steeredTargets.has(label) || missingTargets.has(label)))
}

/** Why an endpoint that is a steered or missing name keeps a guarantee from being proven, or false. */
export function doubtNames(proof: ProofCase): string | false {
  const [first] = strayNames(proof)
  if (first === undefined) return false
  if (proof.configuration.missingTargets.has(first.label)) return `${first.id} leads to a name that does not exist`
  return `${first.id} leads to a steered name; use { service: NAME } as the pool instead`
}

/**
 * Whether the result depends on an endpoint that is a steered or missing name. Such a name is at no site, and fails with none. A breach is
 * certain if it has a forbidden site of plain addresses while all is up.
 */
export function restsOnNames(proof: ProofCase): boolean {
  const sites = strayNames(proof).map(({ index }) => proof.configuration.endpoints[index]!.site)
  const { breach } = proof
  const isCertain = breach?.site !== undefined && breach.down.length === 0 && !sites.includes(breach.site)
  return sites.length > 0 && !isCertain
}

/** Whether the service fences an area in without any site, so that its clients get no address. */
export function hasRefusedArea({ steps }: Service): boolean {
  return allSteps(steps).some(
    (step) => step.kind === 'geo' && step.areas.some(({ fence, tiers }) => fence && tiers.length === 0),
  )
}

/** Why it is not certain that spill makes room for the claimed load, or false. */
export function doubtSpill({ guarantee: { claim }, room }: ProofCase): string | false {
  if (claim.kind !== 'survives' || room?.sure === undefined || (claim.load ?? 0) <= room.sure.load) return false
  const certain = `it has room for a load of ${Math.round(room.sure.load)} ${room.sure.when}`
  return `${certain}; more fits only if clients leave full sites, but those behind a fence cannot, and others do not leave for them`
}
