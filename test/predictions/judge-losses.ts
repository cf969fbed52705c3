import { askClients, familiesOf, fareOf, formatClient } from './client-answers.ts'
import { isUnchecked, namesOf } from './loss-settings.ts'
import { formatProof, isAssumed, JUDGED, prove } from './run-judge.ts'
import { withFleet } from './simulated-fleet.ts'
import { siteOf, ZONE } from './world.ts'

/**
 * Asks `status`, a drill, both previews and `check` about the loss of each site, then loses it in each way and looks at the wire.
 * Each prediction is held to its own kind of loss, so they differ only where the wire does: a drain needs no check to notice it.
 */
export async function judgeLosses(trial) {
  const { settings, draw } = trial
  // A name for one site of a service is meant to fail with that site.
  const names = namesOf(settings).filter(({ service }) => !service.includes('/'))
  const services = [...new Set(names.map(({ service }) => service))]
  if (services.length === 0) return
  const proofs = await prove(
    trial,
    services.map((service) => ({ service, survives: 1 })),
  )
  await withFleet(trial, async (fleet) => {
    const trouble = await beginTrouble(fleet, names)
    const sites = Object.keys(settings.sites).filter((site) => site !== trouble?.site)
    for (const site of draw.some(sites, 3)) {
      const loss = new Loss(fleet, names, site, trouble?.site)
      const predictions = await askPredictions(fleet, site)
      for (const action of ['drain', 'down']) {
        await fleet.override(site, action)
        await fleet.wait(2000)
        for (const service of services) loss.judge(service, predictions[action])
        await fleet.clear(`site:${site}`)
      }
      await fleet.lose(site, () => {
        for (const service of services) loss.judge(service, predictions.death)
        for (const proof of trouble === undefined ? proofs : [])
          loss.judge(proof.guarantee.service, predictionsOf(proof, site))
      })
    }
  })
}

/** Made before a site is lost, so that it knows which clients had a healthy address. */
class Loss {
  /** `out` is a site that is dead or drained already. */
  constructor(fleet, names, site, out) {
    Object.assign(this, { fleet, site, out, before: askClients(fleet, 8, { names }) })
    const isHealthy = (address) => fleet.lives(address) && siteOf(address) !== out
    this.served = this.before.filter((client) => {
      const families = familiesOf(this.before, client)
      return families.length > 0 && fareOf(fleet.settings, client, families, isHealthy) === 'served'
    })
  }

  judge(service, predictions) {
    const glance = this.#look(service, 4)
    if (glance.fare === 'left') JUDGED.strandings++
    for (const { who, said, named, isPartial, isCautious, unknown = [] } of predictions) {
      if (unknown.includes(service)) continue
      const fail = (seen) => {
        throw new Error(`about ${this.site}, ${who} says ${JSON.stringify(said)}, but ${seen}`)
      }
      if (!named.includes(service)) {
        // A name that leads to itself fails some of its clients with or without a loss.
        if (glance.fare === 'left' && !isPartial && !this.fleet.hasCnameLoop) fail(formatClient(glance.client))
        continue
      }
      // A service that had unserved clients before the loss may be named again.
      const wasWhole = this.before.every((client) => client.service !== service || this.served.includes(client))
      // A small weight or trickle shows only in many answers.
      if (wasWhole && !isCautious && glance.fare === 'served' && this.#look(service, 400).fare === 'served')
        fail(`all clients of ${service} are served`)
    }
  }

  /**
   * The worst that a client gets now. A drained site that lives is neither a loss nor a sure place. Nor is an endpoint without a check
   * that was dead already (EH8).
   */
  #look(service, times) {
    const { fleet, site, out } = this
    const mayServe = (address) =>
      siteOf(address) !== site && (fleet.lives(address) || isUnchecked(fleet.settings, address))
    const serves = (address) => fleet.lives(address) && ![site, out].includes(siteOf(address))
    let fare = 'served'
    for (const before of this.served.filter((client) => client.service === service)) {
      const [client] = askClients(fleet, times, { names: [before], networks: [before.network] })
      const families = familiesOf(this.before, before)
      if (fareOf(fleet.settings, client, families, mayServe) === 'left') return { fare: 'left', client }
      if (fareOf(fleet.settings, client, families, serves) !== 'served') fare = 'mixed'
    }
    return { fare }
  }
}

/** In some fleets a site or an endpoint is out already. `check` knows nothing of that. */
async function beginTrouble(fleet, names) {
  const { draw } = fleet
  const address = draw.pick(askClients(fleet, 2, { names }).flatMap(({ answers }) => Object.values(answers).flat(2)))
  const kind = draw.pick(['none', 'none', 'none', 'endpoint', 'site', 'drain'])
  if (kind === 'none' || address === undefined) return undefined
  if (kind === 'drain') await fleet.override(siteOf(address), 'drain')
  else fleet.kill(kind === 'site' ? siteOf(address) : address)
  await fleet.wait()
  return kind === 'endpoint' ? {} : { site: siteOf(address) }
}

/** By kind of loss: who has said what, the services that it names as left without a healthy address, and those it calls unknown. */
async function askPredictions(fleet, site) {
  const { losses, endpoints } = await fleet.status()
  // An override takes every endpoint of the site's pools, also a name whose addresses are at other sites.
  const isCautious = endpoints.some((endpoint) => endpoint.site === site && endpoint.target.endsWith(`${ZONE}.`))
  const { missing = [], unknown = '' } = losses.find(({ of }) => of === site) ?? {}
  const { refusals = [], warnings = [] } =
    (await fleet.request('POST', 'drills', { site, for: '1m', dryRun: true })) ?? {}
  const preview = async (action) => {
    const { stranded = [], warnings = [] } =
      (await fleet.request('GET', `overrides/preview?target=site:${site}&action=${action}`)) ?? {}
    return { ...readLines(`the preview of ${action}`, [...stranded, ...warnings]), named: stranded, isCautious }
  }
  // A drill that is refused for another trouble need not name everything.
  const drill = {
    ...readLines('drill', [...refusals, ...warnings.filter((line) => UNKNOWN.test(line))]),
    isCautious,
    isPartial: refusals.some((line) => !STRANDED.test(line)),
  }
  // An endpoint without a check may be answered for any service that nests its own.
  const status = {
    ...readLines('status', [...missing, unknown]),
    isPartial: /without a check/.test([...missing, unknown]),
  }
  return { death: [status], drain: [await preview('drain'), drill], down: [await preview('down')] }
}

/** The other lines are about name servers, votes, room, and troubles that exist already. */
const STRANDED = /healthy/
const UNKNOWN = /the result is unknown/

function readLines(who, said) {
  const wordsOf = (kind) => said.filter((line) => kind.test(line)).flatMap((line) => line.split(/[^\w/-]+/))
  return { who, said, named: wordsOf(STRANDED), unknown: wordsOf(UNKNOWN) }
}

/** A proof may be "not proven", and one that is broken names only one of the sites. Only a server knows the lists of sources. */
function predictionsOf(proof, site) {
  const { guarantee, result, counterexample } = proof
  const named = `${counterexample?.down}` === site ? [guarantee.service] : []
  return isAssumed(proof, /source/)
    ? []
    : [{ who: 'check', said: formatProof(proof), named, isPartial: result !== 'proven' }]
}
