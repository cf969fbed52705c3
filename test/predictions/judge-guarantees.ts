import {
  askClients,
  distanceKm,
  familiesOf,
  fareOf,
  formatClient,
  isInArea,
  NETWORKS,
  sitesIn,
  turnsClientsAway,
} from './client-answers.ts'
import { hasKey, limitedSites, limitOf, namesOf } from './loss-settings.ts'
import { findDoubt, formatProof, isAssumed, JUDGED, prove } from './run-judge.ts'
import { withFleet } from './simulated-fleet.ts'
import { SITE_NAMES, SITES, siteOf } from './world.ts'

/** Holds the tightest guarantees that `check` proves against a history of losses, and looks for its counterexamples. */
export async function judgeGuarantees(trial) {
  const { draw } = trial
  const proofs = await prove(trial, drawGuarantees(trial))
  const proven = proofs.filter(({ result }) => result === 'proven')
  const tightest = proven.filter((proof) => !proven.some((other) => isTighter(other.guarantee, proof.guarantee)))
  const settings = { ...trial.settings, guarantees: tightest.map(({ guarantee }) => guarantee) }
  if (tightest.length > 0) await withFleet({ ...trial, settings }, (fleet) => playLosses(fleet, tightest))

  // In the file, sources fill the empty pools, but real sources may list less.
  const refuted = proofs.filter((proof) => proof.counterexample !== null && !isAssumed(proof, /source/))
  const stateOf = ({ counterexample: { service, client, family, site, ...state } }) => JSON.stringify(state)
  for (const state of draw.some([...new Set(refuted.map(stateOf))], 2)) {
    const alike = refuted.filter((proof) => stateOf(proof) === state)
    await withFleet(trial, (fleet) => seeCounterexamples(fleet, alike))
  }
}

const SITE_SETS = Array.from({ length: 14 }, (_, i) => SITE_NAMES.filter((_, bit) => (i + 1) & (1 << bit)))
const DISTANCES = ['500km', '1000km', '6500km', '11000km']

/** For each subject all sets of sites and all distances, so that the tightest ones are among them. */
function drawGuarantees({ settings, draw }) {
  const services = [...new Set(namesOf(settings).map(({ service }) => service))].filter((name) => !name.includes('/'))
  const areas = ['all', 'country:DE', 'country:FR', 'country:JP', 'country:US', 'continent:EU', '5.1.0.0/17']
  const subject = () => ({
    clients: draw.pick([...areas, ...Object.keys(settings.geo.areas ?? {})]),
    ...(services.length > 0 && draw.chance(0.85) && { service: draw.pick(services) }),
  })
  // The judge knows the place of a site only by its coordinates.
  const isPlaced = Object.entries(settings.sites).every(([site, { at }]) => `${at}` === `${SITES[site]}`)
  const fences = [{}, { lost: draw.pick([0, 2]) }, ...services.map((service) => ({ service, lost: 1 }))].flatMap(
    (part) => {
      const about = { ...subject(), ...part }
      return [
        ...SITE_SETS.filter((sites) => sites.every((site) => site in settings.sites)).map((sites) => ({
          ...about,
          served_by: sites,
        })),
        ...(isPlaced ? DISTANCES.map((within) => ({ ...about, within })) : []),
      ]
    },
  )
  const survivals = services.flatMap((service) => [1, 2].map((survives) => ({ service, survives })))
  return [...fences, ...survivals, ...[1, 2].map((survives) => ({ ...subject(), survives }))]
}

function isTighter(first, other) {
  if (['clients', 'service', 'lost'].some((key) => first[key] !== other[key])) return false
  if (first.within && other.within) return DISTANCES.indexOf(first.within) < DISTANCES.indexOf(other.within)
  const few = first.served_by
  const many = other.served_by
  return few && many && few.length < many.length && few.every((site) => many.includes(site))
}

function isAbout(settings, { service, clients }, client) {
  return (service ?? client.service) === client.service && isInArea(settings, client.network, clients)
}

function isForbidden(settings, { served_by: sites, within }, network, site) {
  return sites ? !sites.includes(site) : distanceKm(settings, network, site) > Number.parseInt(within, 10)
}

async function playLosses(fleet, proofs) {
  const { draw } = fleet
  const past = { first: askClients(fleet, 8), drained: new Set(), hasReturned: false, hasBeenFull: false }
  judgeCopies(fleet, proofs)
  await judgeMoment(fleet, proofs, past)
  const addresses = past.first.flatMap(({ answers }) => Object.values(answers).flat(2))
  const toggle = (what) => {
    past.hasReturned ||= fleet.dead.has(what)
    return fleet.dead.has(what) ? fleet.repair(what) : fleet.kill(what)
  }
  const toggleDrain = async (site) => {
    if (!past.drained.delete(site)) return past.drained.add(site) && fleet.override(site, 'drain')
    past.hasReturned = true
    await fleet.clear(`site:${site}`)
  }
  const fill = (sites) => {
    past.hasBeenFull = true
    return fillSites(fleet, sites)
  }
  const some = () => draw.pick(SITE_NAMES)
  const count = () => draw.between(1, 3)
  const twice = (steps) => [...steps, ...draw.some(steps, steps.length)]
  const killing = (what) => () => toggle(what)
  const maintenance = draw
    .some(SITE_NAMES, 4)
    .map((site) => twice([draw.chance(0.75) ? killing(site) : () => toggleDrain(site)]))
  const drained = some()
  const limited = limitedSites(fleet.settings)
  const outages = [
    twice(draw.some(SITE_NAMES, 1 + count()).map(killing)),
    twice([() => toggleDrain(drained), killing(some())]),
    draw.some([...new Set(addresses)], 6).map(killing),
    ...(limited.length > 0 ? [[() => fill(draw.some(limited, count())), killing(some())]] : []),
  ]
  for (const step of [...maintenance.flat(), ...draw.pick(outages)]) {
    await step()
    await fleet.wait()
    await judgeMoment(fleet, proofs, past)
  }
}

/** Other traffic keeps these sites far above their limits from now on. */
async function fillSites(fleet, sites) {
  fleet.note(`${sites.join(' and ')} become full`)
  fleet.traffic = () => {
    for (const site of sites) fleet.server.dns.burden(site, 2 * limitOf(fleet.settings, site))
  }
  await fleet.wait(30_000)
}

/** A comment that begins with "Rule:" says what docs/how-to/guarantees.md promises. */
async function judgeMoment(fleet, proofs, past) {
  const { settings } = fleet
  const status = await fleet.status()
  const clients = askClients(fleet, 4)
  const dead = [...fleet.dead.keys()]
  const isPartial = dead.some((what) => !SITE_NAMES.includes(what))
  const flapping = status.endpoints.filter(({ verdict }) => verdict === 'flapping')
  const isHeldBack = status.overrides.length > past.drained.size
  for (const [index, proof] of proofs.entries()) {
    const { guarantee } = proof
    const doubt = findDoubt(status, index)
    const hasSources = hasKey(settings.services, 'sources') || isAssumed(proof, /source/)
    if (doubt?.kind === 'guarantee_broken' && !hasSources && status.overrides.length === 0 && !past.hasBeenFull)
      throw new Error(`${formatProof(proof)}, but status says: ${doubt.message}`)
    // Rule: a running server proves again with the endpoints that sources really list.
    if (doubt !== undefined && hasSources) continue
    const most = guarantee.survives ?? guarantee.lost
    // Rule: with `lost` or `survives`, a site is either down as a whole or up.
    if (most !== undefined && isPartial) continue
    // An endpoint that has returned and flaps is not seen up yet, so others are preferred.
    if (guarantee.lost !== undefined && flapping.some(({ checks }) => checks === 'up')) continue
    // Rule: drained sites are lost in addition. If that breaks a guarantee, `status` says so.
    const lost = doubt === undefined ? dead : [...new Set([...dead, ...past.drained])]
    if (lost.length > most) continue
    if (past.hasReturned && isAssumed(proof, /ramp/)) continue
    if (isHeldBack && isAssumed(proof, /failback/)) continue
    if (dead.length > 0) JUDGED.proofs++
    const wrong = clients.find(
      (client) => isAbout(settings, guarantee, client) && breaks(fleet, guarantee, client, past.first),
    )
    if (wrong !== undefined) throw new Error(`${formatProof(proof)}, but ${formatClient(wrong)}`)
  }
}

function breaks(fleet, guarantee, client, first) {
  const { settings } = fleet
  if (guarantee.survives === undefined)
    return sitesIn(client).some((site) => isForbidden(settings, guarantee, client.network, site))
  const families = familiesOf(first, client)
  if (families.length === 0) return !turnsClientsAway(settings)
  return fareOf(settings, client, families, (address) => fleet.lives(address)) !== 'served'
}

/** A secondary answers every client with its whole copy. */
function judgeCopies(fleet, proofs) {
  const { settings } = fleet
  for (const { name, service } of namesOf(settings)) {
    const copy = fleet.copyOf(name) ?? []
    for (const proof of proofs.filter((candidate) => !isAssumed(candidate, /secondar/))) {
      const { guarantee } = proof
      const isWrong = (network, address) =>
        guarantee.survives > 0 || isForbidden(settings, guarantee, network, siteOf(address))
      const networks = NETWORKS.filter((network) => isAbout(settings, guarantee, { service, network }))
      if (networks.some((network) => copy.some((address) => isWrong(network, address))))
        throw new Error(
          `${formatProof(proof)}, but a secondary answers ${name} with ${copy.join(' ')}, whatever is down`,
        )
    }
  }
}

/** All these proofs name the same state. */
async function seeCounterexamples(fleet, proofs) {
  const { settings } = fleet
  const { down, full } = proofs[0].counterexample
  for (const site of down) fleet.kill(site)
  await fleet.wait()
  if (full.length > 0) await fillSites(fleet, full)
  for (const proof of proofs) {
    const { guarantee, counterexample } = proof
    const { service, client: network, family, site } = counterexample
    if (
      !isAbout(settings, guarantee, { service: guarantee.service, network }) ||
      down.length > (guarantee.survives ?? guarantee.lost)
    )
      throw new Error(`${formatProof(proof)}, but the guarantee is not about that case`)
    const isSeen = (client) =>
      site === null
        ? client.answers[family].some(
            (addresses) => addresses.length === 0 || !addresses.every((address) => fleet.lives(address)),
          )
        : isForbidden(settings, guarantee, network, site) &&
          client.answers[family].flat().some((address) => siteOf(address) === site)
    // A template has no name until a source brings a host.
    const names = namesOf(settings)
      .filter((name) => name.service === service)
      .slice(0, 1)
    JUDGED.counterexamples += names.length
    const ask = (times) => askClients(fleet, times, { names, networks: [network] })
    const isOnWire = () => [4, 100, 5000].some((times) => ask(times).some(isSeen))
    if (names.length === 0 || isOnWire()) continue
    // An endpoint without a check is down only if an operator says so.
    const { endpoints } = await fleet.status()
    const unnoticed = down.filter((lost) =>
      endpoints.some((endpoint) => endpoint.site === lost && endpoint.verdict === 'up'),
    )
    for (const lost of unnoticed) await fleet.override(lost, 'down')
    await fleet.wait(2000)
    if (!isOnWire()) throw new Error(`${formatProof(proof)}, but ${formatClient(ask(100)[0])}`)
    for (const lost of unnoticed) await fleet.clear(`site:${lost}`)
    await fleet.wait(2000)
  }
}
