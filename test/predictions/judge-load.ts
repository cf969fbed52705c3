import { addressOf, NETWORKS, neighbourOf } from './client-answers.ts'
import { hasKey, limitedSites, limitOf, namesOf } from './loss-settings.ts'
import { findDoubt, formatProof, isAssumed, JUDGED, prove } from './run-judge.ts'
import { withFleet } from './simulated-fleet.ts'
import { siteOf } from './world.ts'

/*
 * The servers count the traffic and spill it as they would. Each query stands for many, so loads are measured from samples, and a
 * site counts as over or under its limit only beyond their error.
 */

/** Holds the greatest `load` that `check` proves, and one that it refutes, against traffic of that size. */
export async function judgeLoad(trial) {
  const { draw } = trial
  const settings = withCapacities(trial)
  const names = namesOf(settings).filter(({ service }) => !service.includes('/'))
  // `check` refuses a load that no capacity can be compared with.
  const isLimited = (service) =>
    limitedSites(settings).some((site) => settings.services[service].pools[site]?.endpoints?.length > 0)
  const guarantees = [...new Set(names.map(({ service }) => service))]
    .filter(isLimited)
    .flatMap((service) => LOADS.map((load) => ({ service, survives: 1, load })))
  if (guarantees.length === 0) return
  // The lists of sources are known only to a running server.
  const proofs = (await prove(trial, guarantees)).filter((proof) => !isAssumed(proof, /source/))
  const nameOf = ({ guarantee }) => names.find(({ service }) => service === guarantee.service)
  const greatest = [
    ...new Map(proofs.filter(({ result }) => result === 'proven').map((proof) => [nameOf(proof), proof])).values(),
  ]
  if (greatest.length === 0 || hasKey(settings.services, 'sources')) return
  const unloaded = greatest.map(({ guarantee: { load, ...guarantee } }) => guarantee)
  await withFleet({ ...trial, settings: { ...settings, guarantees: unloaded } }, async (fleet) => {
    const losses = await measureLosses(fleet, names)
    judgeRefuted(settings, proofs, nameOf, losses)
    await judgeAlarms(fleet, names, losses, unloaded)
    const fullness = ({ proof, loss }) => fullestOf(settings, loss.shares.get(nameOf(proof)), proof.guarantee.load)
    const cases = greatest.flatMap((proof) => losses.map((loss) => ({ proof, loss })))
    // Without a site that is too full at first, nothing spills.
    const [worst] = draw.some(cases, cases.length).filter((candidate) => fullness(candidate) > 1)
    if (worst !== undefined) await judgeProven(fleet, worst.proof, nameOf(worst.proof), worst.loss.site)
  })
}

const LOADS = [2, 5, 10, 20, 50, 100, 200, 500, 1000, 2000, 5000]

/** Most sites get a capacity, if the configuration gives them none. */
function withCapacities(trial) {
  const { draw, settings } = trial
  const give = ([name, site]) => [
    name,
    { ...(draw.chance(0.9) && { capacity: draw.pick([30, 100, 300, 1000]) }), ...site },
  ]
  trial.settings = { ...settings, sites: Object.fromEntries(Object.entries(settings.sites).map(give)) }
  return trial.settings
}

/** The assumption "load is spread over the clients like IPv4 addresses": each of these stands for a /17 of the database. */
const SPREAD = [...NETWORKS.slice(0, -1).filter((network) => !network.includes(':')), '8.1.128.0/24', '14.1.128.0/24']

/** Sends `count` queries that stand for `load` in all. Returns the share of each site. */
function send(fleet, { name }, count, load = 0) {
  const shares = {}
  for (let i = 0; i < count; i++) {
    const resolver = addressOf(neighbourOf(SPREAD[i % SPREAD.length], fleet.draw.between(0, 127)))
    const ask = (family) => fleet.resolve({ name, family, resolver, weight: load / count })
    const ipv4 = ask('ipv4')
    const addresses = ipv4.length > 0 ? ipv4 : ask('ipv6')
    for (const site of addresses.map(siteOf)) shares[site] = (shares[site] ?? 0) + 1 / addresses.length / count
  }
  return shares
}

const SAMPLES = 400

/** Five standard deviations of a share in so many samples, and never less than three samples. */
function errorOf(share, samples) {
  return 5 * Math.sqrt(Math.max(0, share * (1 - share)) / samples) + 3 / samples
}

/** The load of the fullest site, as a multiple of its limit. */
function fullestOf(settings, shares, load) {
  return Math.max(0, ...limitedSites(settings).map((site) => ((shares[site] ?? 0) * load) / limitOf(settings, site)))
}

/** Where the clients of each name go without any spill: while all is up, and after each loss. */
async function measureLosses(fleet, names) {
  const measure = (site) => ({ site, shares: new Map(names.map((name) => [name, send(fleet, name, SAMPLES)])) })
  const losses = [measure(undefined)]
  for (const site of Object.keys(fleet.settings.sites)) {
    await fleet.lose(site, () => losses.push(measure(site)))
  }
  return losses
}

/** While the traffic fits after every loss, even without spill, `status` must not say that a guarantee is broken. */
async function judgeAlarms(fleet, names, losses, guarantees) {
  const { settings, draw } = fleet
  const name = draw.pick(names)
  const fullest = Math.max(...losses.map(({ shares }) => fullestOf(settings, shares.get(name), 1)))
  const load = fullest > 0 ? 0.5 / fullest : 1000
  fleet.note(`${name.name} gets ${load.toFixed(1)} queries a second`)
  fleet.traffic = () => send(fleet, name, SPREAD.length * 4, load)
  await fleet.wait(45_000)
  const status = await fleet.status()
  const alarm = guarantees.map((_, i) => findDoubt(status, i)).find((doubt) => doubt?.kind === 'guarantee_broken')
  if (alarm !== undefined) throw new Error(`no loss fills a site to more than half, but status says: ${alarm.message}`)
}

/** docs/how-to/capacity.md: "Two minutes after the load has changed, no site is more than 5 % above its limit". */
async function judgeProven(fleet, proof, name, lost) {
  const { settings } = fleet
  const { load } = proof.guarantee
  const count = SPREAD.length * 4
  const seconds = []
  fleet.note(`${name.name} gets ${load} queries a second`)
  fleet.traffic = () => seconds.push(send(fleet, name, count, load))
  if (lost !== undefined) fleet.kill(lost)
  await fleet.wait(170_000)
  JUDGED.loads++
  const last = seconds.slice(-40)
  for (const site of limitedSites(settings)) {
    const share = last.reduce((sum, shares) => sum + (shares[site] ?? 0) / last.length, 0)
    if ((share - errorOf(share, count * last.length)) * load > 1.05 * limitOf(settings, site))
      throw new Error(
        `${formatProof(proof)}, but ${site} gets ${Math.round(share * load)} and holds ${limitOf(settings, site)}`,
      )
  }
}

/** A load that is refuted fills some site after some loss, at least before any spill. */
function judgeRefuted(settings, proofs, nameOf, losses) {
  for (const proof of proofs.filter(({ result, counterexample }) => result === 'broken' && counterexample === null)) {
    const mayBeFull = ({ shares }) =>
      limitedSites(settings).some((site) => {
        const share = shares.get(nameOf(proof))[site] ?? 0
        return (share + errorOf(share, SAMPLES)) * proof.guarantee.load > limitOf(settings, site)
      })
    if (!losses.some(mayBeFull)) throw new Error(`${formatProof(proof)}, but no loss fills a site`)
  }
}
