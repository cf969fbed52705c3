import assert from 'node:assert'
import { decidedSites, explainHeadline, lastDecided } from '@windrose/messages'
import { ZONE } from '../world.ts'
import { SERVICES } from './play-history.ts'

/** How often the judge has seen each thing that an explanation must tell. */
export const SEEN = { divided: 0, down: 0, drained: 0, because: 0 }

/** A partial drain takes the 256 networks of a country by their hash. */
const TOLERANCE = 0.1

/** After each event, explains a service for a country and for one client, and compares that with the answers. */
export function judgeExplanations(history) {
  const draw = history.fleet.draw.fork('explanations')
  return {
    async after() {
      const { overrides } = await history.get('overrides')
      for (const service of SERVICES) {
        const country = draw.pick(['FR', 'US', 'JP'])
        const look = () => history.ask(service, 'ipv4', 256).filter((sample) => sample.country === country)
        const explain = (client) => history.get(`explain?name=${service}.${ZONE}&client=${client}`)
        const answers = look()
        const client = draw.pick(answers)
        const area = await explain(`country:${country}`)
        const explained = await explain(client.network)
        // Weights are drawn for each query, and a booking may have begun meanwhile.
        if (
          JSON.stringify(look()) !== JSON.stringify(answers) ||
          history.fleet.settings.services[service].policy === 'weighted'
        )
          continue
        compareArea(area, answers)
        const isDrained = (site) =>
          overrides.some(({ target, share }) => !share && [`site:${site}`, `${service}/${site}`].includes(target))
        compareClient(explained, client, (site) => history.fleet.dead.has(site), isDrained)
      }
    },
  }
}

function compareArea(area, answers) {
  const { heading } = explainHeadline(area)
  const groups = Map.groupBy(answers, ({ sites }) => sites.join())
  for (const [sites, { length }] of groups) {
    const told = area.parts.find((part) => part.sites.join() === sites)?.share ?? 0
    assert.ok(
      told > 0 && Math.abs(told - length / answers.length) < TOLERANCE,
      `${length} networks get ${sites}: "${heading}" ${JSON.stringify(area.parts)}`,
    )
  }
  if (groups.size > 1) SEEN.divided++
  assert.strictEqual(heading.startsWith('Clients in'), groups.size === 1, heading)
}

function compareClient(body, { network, sites }, isDead, isDrained) {
  const { heading } = explainHeadline(body)
  const claim = (isTrue) => assert.ok(isTrue, `${network} gets ${sites}: "${heading}"`)
  claim(decidedSites(lastDecided(body)).join() === sites.join() && heading.startsWith(`This client gets ${sites}`))
  claim(sites.every(isDead) === /which is down/.test(heading))
  if (sites.every(isDead)) SEEN.down++
  else if (sites.every(isDrained)) {
    SEEN.drained++
    claim(/which is drained/.test(heading))
  } else {
    // The policies have no fences and no capacity, so only health and drains move a client.
    const [usual] = lastDecided(body).usualSites
    if (sites.includes(usual)) return claim(!/because/.test(heading))
    SEEN.because++
    claim(!isDead(usual) || heading.includes(`because ${usual} is down`))
  }
}
