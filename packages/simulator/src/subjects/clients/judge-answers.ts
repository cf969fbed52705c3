import { OUTSIDE } from '../../layout.ts'
import { KEPT, type Ruling } from '../../ruling.ts'
import { addressesOf, type DrawnPool, familyOf, preferenceOf } from '../services/services.ts'
import type { Votes } from '../services/votes.ts'
import { type ClientSample, findHealthy, type SampleJudge } from './sample.ts'
import { hasEnough, isDead, isHealthy, isOut, isUnconfirmed } from './truth.ts'

/** Judges that a client gets a living address (C1), also while a disk hangs (C6). */
export function livingJudge(): SampleJudge {
  let brokenSince: number | undefined
  return (sample) => {
    const { world, server, client, answer } = sample
    const ruling = judgeLiving(sample)
    const { now } = world.timeline
    brokenSince = typeof ruling === 'object' ? (brokenSince ?? now) : undefined
    if (ruling === undefined) return
    const mayWait = client.service.policy === 'manual' && client.service.check !== 'pushed' && answer.length > 0
    const isPending = mayWait && brokenSince !== undefined && now - brokenSince < PENDING_MS
    world.rule(world.network.has('hung', server.name) ? 'C6 disk' : 'C1', isPending ? 'EC14' : ruling)
  }
}

/** The longest wait of a manual failover, with all that can put it off. */
const PENDING_MS = 49_000

function judgeLiving(sample: ClientSample): Ruling | undefined {
  const { world, client, answer, facts } = sample
  const healthy = findHealthy(sample)
  // An endpoint whose lease has ended is a matter for C5.
  const lives = (address: string): boolean =>
    world.network.isUp(address) &&
    !isOut(facts(address)) &&
    !isUnconfirmed(facts(address)) &&
    facts(address).listing !== 'lapsed'
  if (healthy === undefined && !client.addresses.some(lives)) return undefined
  // An endpoint in doubt is waited for, but the others of the answer are judged meanwhile.
  const isOpen =
    healthy === undefined || (answer.length > 0 && answer.every((address) => facts(address).result === undefined))
  return isOpen ? 'EC1' : judgeBeside(sample, healthy)
}

function judgeBeside({ client, answer, facts, breaks }: ClientSample, healthy: string): Ruling {
  const dead = answer.find((address) => isDead(facts(address)))
  if (dead !== undefined) return breaks(`${dead} is dead, and ${healthy} is healthy`)
  if (answer.length > 0) return KEPT
  return client.family === 'ipv6' && client.service.missingFamily === 'same_site'
    ? 'EC6'
    : breaks(`${healthy} is healthy`)
}

/** Judges the answers for an endpoint whose pushes went to a server that is lost (C6). */
export function judgeStranded({ world, client, answer, facts, breaks }: ClientSample): void {
  const stranded = client.addresses.find(
    (address) => facts(address).listing === 'listed' && facts(address).result === 'stranded',
  )
  if (stranded === undefined) return
  const hasDead = answer.some((address) => isDead(facts(address)))
  world.rule('C6 pushes', hasDead ? breaks(`only the server of ${stranded} is lost`) : KEPT)
}

/**
 * Judges the answers while all endpoints of a client are down (C2). `wasSilent` tells whether any prober has ever got no packet from an
 * address.
 */
export function allDownJudge(votes: Votes, wasSilent: (address: string) => boolean): SampleJudge {
  const silentSince = new Map<string, number>()
  const unreachable = new Set<string>()
  return (sample) => {
    const { world, server, client, facts } = sample
    const { network, timeline } = world
    const { service, addresses } = client
    const hasHealthy = addresses.map(facts).some(isHealthy)
    for (const address of service.check === 'pushed' ? [] : addresses) {
      const isWitness = votes.hasSeenUp(server, address) && network.reaches(server.member, OUTSIDE)
      const isSilent = network.probe(server.member, address) === 'failure' && !network.isHeard(server.member, address)
      if (!isWitness || !isSilent || facts(address).result !== 'down') {
        silentSince.delete(address)
        unreachable.delete(address)
      } else if (!silentSince.has(address)) silentSince.set(address, timeline.now)
      else if (timeline.now - silentSince.get(address)! > (hasHealthy ? 0 : SILENT_MS) + LOOK_MS)
        unreachable.add(address)
    }
    if (!addresses.map(facts).every(isOut)) return
    const down = addresses.filter((address) => facts(address).listing === 'listed' && facts(address).result === 'down')
    if (down.length === 0) return
    world.rule(
      'C2',
      judgeAllDown(
        sample,
        down.filter((address) => !wasSilent(address)),
        unreachable,
      ),
    )
  }
}

/** The `reachable` addresses are down, but have always sent packets back. */
function judgeAllDown(
  { client, answer, facts, breaks }: ClientSample,
  reachable: readonly string[],
  unreachable: ReadonlySet<string>,
): Ruling {
  const { service, addresses, pools } = client
  const wrong = answer.find(
    (address) => facts(address).result === 'never' || (unreachable.has(address) && reachable.length > 0),
  )
  if (wrong !== undefined) return breaks(`${wrong} has never passed, or is unreachable while another one responds`)
  // IPv4 chooses the site for both families, and prefers one whose IPv6 works.
  if (service.missingFamily === 'same_site' && pools.some((pool) => addressesOf(pool, 'ipv6').length > 0)) return 'EC6'
  if (answer.length === 0) return breaks('its endpoints may only have a broken check')
  const usual = preferenceOf(client)[0]?.addresses.filter((address) => reachable.includes(address)) ?? []
  if (usual.length === 0)
    return reachable.length > 0 && answer.some((address) => !reachable.includes(address)) ? 'EC2' : KEPT
  if (usual.some((address) => answer.includes(address))) return KEPT
  if (service.policy === 'manual' || addresses.some((address) => facts(address).isDrained !== false)) return 'EC3'
  if (addresses.some((address) => facts(address).result === 'disputed')) return 'EC1'
  return breaks(`its usual site has ${usual[0]}, which only fails its check`)
}

/** A server looks at the reasons of failures with each beat, and may miss one. */
const LOOK_MS = 4000
/** After so long a silent address is left out, even if the others failed first. */
const SILENT_MS = 30_000

/**
 * Judges promise C2: clients that have left their silent site do not return to it while another site responds, however soon that one fails.
 */
export function noReturnJudge(wasSilent: (address: string) => boolean): SampleJudge {
  let phase: 'served' | 'left' | undefined
  return ({ world, server, client, answer, facts, breaks }) => {
    const { network, machines } = world
    const [usual] = preferenceOf(client)
    if (usual?.feed !== 'file' || client.service.check === 'pushed' || client.family !== 'ipv4') return
    const own = addressesOf(usual, 'ipv4').filter((address) => address !== usual.spare)
    const isThere = answer.some((address) => own.includes(address))
    const isSilent = (address: string): boolean =>
      machines.every(({ member }) => network.probe(member, address) === 'failure' && !network.isHeard(member, address))
    if (facts(own[0]!).isDrained !== false || !network.reaches(server.member, OUTSIDE)) phase = undefined
    else if (!own.every(isSilent))
      phase =
        isThere && own.every((address) => network.isUp(address) && isHealthy(facts(address))) ? 'served' : undefined
    else if (phase === 'served' && !isThere) phase = 'left'
    const responding = client.addresses.find((address) => facts(address).listing === 'listed' && !wasSilent(address))
    if (phase === 'left' && responding !== undefined && !network.isUp(responding))
      world.rule(
        'C2 left',
        isThere ? breaks(`they had left the silent ${usual.site}, and ${responding} responds`) : KEPT,
      )
  }
}

/** Judges promise C4: a pool that was down while a later tier served gets no clients back. Nobody runs `windrose failback` here. */
export function failbackJudge(): SampleJudge {
  const served = new Set<DrawnPool>()
  const failed = new Set<DrawnPool>()
  return ({ world, server, client, answer, facts, breaks }) => {
    const { service, family } = client
    if (service.policy !== 'manual') return
    const pools = preferenceOf(client)
    for (const [rank, pool] of pools.entries()) {
      const own = addressesOf(pool, family)
      const isDown = own.every(
        (address) => facts(address).listing === 'listed' && ['down', 'never'].includes(facts(address).result!),
      )
      const isWitness = world.network.reaches(server.member, OUTSIDE)
      if (!isWitness || own.some((address) => facts(address).listing !== 'listed')) served.delete(pool)
      else if (hasEnough(service, pool, family, facts)) served.add(pool)
      // With `same_site`, a site at which one family has failed is down for the other too.
      const families = (candidate: DrawnPool) =>
        service.missingFamily === 'same_site' ? [family, ...candidate.addresses.map(familyOf)] : [family]
      const other = pools
        .slice(rank + 1)
        .find((candidate) => families(candidate).every((each) => hasEnough(service, candidate, each, facts)))
      if (other === undefined) continue
      const hasFallen = served.has(pool) && isDown && !own.some((address) => world.network.isUp(address))
      const isReplaced = answer.some((address) => other.addresses.includes(address))
      if (hasFallen && isReplaced && facts(pool.addresses[0]!).isDrained === false) failed.add(pool)
      if (!failed.has(pool)) continue
      const isBack = own.some((address) => answer.includes(address))
      const exception = pool.owner !== service.name && 'EC4'
      world.rule('C4', exception || (isBack ? breaks(`${pool.site} has failed, and ${other.site} is up`) : KEPT))
    }
  }
}

/** Judges promise C5 for leases: an endpoint stays if it was a client's only healthy address from before the end of its lease. */
export function lastResortJudge(): SampleJudge {
  const needed = new Set<string>()
  return ({ world, client, answer, facts, breaks }) => {
    for (const pool of client.pools.filter(({ feed }) => feed === 'lease')) {
      const own = addressesOf(pool, client.family)
      const others = client.addresses.filter((address) => !own.includes(address)).map(facts)
      const isAlone = others.every((fact) => isOut(fact) || fact.isDrained === true)
      for (const address of own) {
        const { listing, result, isDrained } = facts(address)
        if (!isAlone || result !== 'up' || isDrained !== false) needed.delete(address)
        else if (listing === 'listed') needed.add(address)
      }
      const lapsed = own.find((address) => needed.has(address) && facts(address).listing === 'lapsed')
      if (lapsed === undefined) continue
      // An empty answer for IPv6 may follow the site of IPv4, and a pool that manual failback holds is drained too.
      const exception =
        answer.length === 0 ? client.family === 'ipv6' && 'EC6' : client.service.policy === 'manual' && 'EC3'
      const isKept = own.some((address) => answer.includes(address))
      world.rule('C5', exception || (isKept ? KEPT : breaks(`${lapsed} is up, and only its lease has ended`)))
    }
  }
}
