import assert from 'node:assert'
import { drainHeadline } from '@windrose/messages'
import { bucketOf, bucketsOfPercent, COHORT_SEED } from '@windrose/steering'
import { askForMoves, readChoice, suggestEnd } from '../../../packages/dashboard/src/drain/chosen-drain.ts'
import { CLIENTS, SITE_NAMES } from '../world.ts'
import { SERVICES } from './play-history.ts'

/** How often the judge has seen each thing that a preview must tell. */
export const SEEN = {
  ...{ stays: 0, drained: 0, down: 0, no_address: 0, partialHarm: 0, someStay: 0 },
  ...{ moves: 0, returns: 0, inForce: 0, expiring: 0, overlaps: 0 },
}

const FAMILIES = ['ipv4', 'ipv6']
/** A client of each class: the last one is in no network of the database. */
const ASKERS = [...CLIENTS.filter(({ prefix }) => !prefix.includes(':')), { prefix: '9.9.0.0/16', country: '??' }]
const NETWORKS = 256
/** Weights are drawn for each query, and a partial drain takes the networks by their hash. */
const TOLERANCE = 0.06

/** Previews each drain of a history, and compares that with the answers before and during the drain. */
export function judgePreviews(history) {
  let told = false
  const look = ({ overrides }) => ({
    overrides,
    answers: Object.fromEntries(
      SERVICES.map((name) => [name, FAMILIES.map((family) => history.ask(name, family, NETWORKS, ASKERS))]),
    ),
  })
  return {
    async before({ kind, request }) {
      told = false
      if (request === undefined || kind === 'booking' || isFlapping(history)) return
      const status = await history.get('status')
      // A drain that begins or ends meanwhile would change the answers too.
      const changes = [...status.overrides, ...status.planned].flatMap(({ startsAt, expiresAt }) => [
        startsAt,
        expiresAt,
      ])
      if (changes.some((time) => Date.parse(time) > history.nowMs - 1000 && Date.parse(time) < history.nowMs + 15_000))
        return
      // The preview of such a drain is about the one in force, whose effect the answers have already.
      if (status.overrides.some((drain) => coversAll(history, drain, request) && drain.share === request.share)) return
      told = { ...(await tell(history, request, status)), before: look(status) }
    },
    async after({ request }) {
      if (!told) return
      const status = await history.get('status')
      const after = look(status)
      compare(history, request, told, after)
      if (told.before.overrides.some((override) => covers(override, request))) return
      SEEN.inForce++
      if (request.for !== undefined && status.planned.length > 0) SEEN.expiring++
      const inForce = await tell(history, request, status)
      compare(history, request, { ...told, ...inForce }, after)
      const { expiresAt } = status.overrides.find(({ target }) => target === request.target)
      const late = inForce.preview.detours.filter(
        ({ from }) => from !== undefined && expiresAt !== null && from >= expiresAt,
      )
      assert.deepEqual(late, [], `the preview warns of a time after the drain's end at ${expiresAt}`)
    },
  }
}

/** Previews each booking, and watches the answers while it is in force. The history must have only bookings. */
export function judgeBookings(history) {
  const booked = []
  return {
    async before({ request }) {
      const { override, detours } = await history.fleet.request('POST', 'overrides', { ...request, dryRun: true })
      booked.push({ ...override, detours })
    },
    second() {
      const isIn = (margin) => (range) =>
        history.nowMs > Date.parse(range.startsAt) + margin && history.nowMs < Date.parse(range.expiresAt) - margin
      const inForce = booked.filter(isIn(-2000))
      if (inForce.length === 0 || !inForce.every(isIn(2000))) return
      if (inForce.length > 1) SEEN.overlaps++
      for (const service of SERVICES) {
        const site = history
          .ask(service, 'ipv4', 16, ASKERS)
          .flatMap(({ sites, network }) =>
            sites.filter((name) => isDrainedFor(network, inForce, `${service}/${name}`)),
          )[0]
        if (site === undefined) continue
        const isTold = inForce.some(({ detours }) =>
          detours.some((detour) => detour.service === service && detour.family === 'ipv4'),
        )
        assert.ok(isTold, `clients of ${service} get ${site}, which is drained, and no booking has said so`)
      }
    },
  }
}

/** A pool that has just returned gets its clients back by steps. */
function isFlapping({ outages, nowMs }) {
  return outages.some(
    ({ site, toMs }) => nowMs - toMs < 120_000 && outages.filter((outage) => outage.site === site).length > 1,
  )
}

const siteIn = ({ target }) => target.split(/[:/]/)[1]
const covers = (override, request) =>
  override.target === request.target || override.target === `site:${siteIn(request)}`

function coversAll({ fleet }, override, request) {
  const site = siteIn(request)
  const pools = SERVICES.filter((name) => site in fleet.settings.services[name].pools).map((name) => `${name}/${site}`)
  return covers(override, request) || `${pools}` === override.target
}

/** Whether one of the drains takes this IPv4 network from a pool. */
function isDrainedFor(network, drains, target) {
  const address = network.split(/[./]/, 4).reduce((number, octet) => (number << 8) | octet, 0)
  const bucket = bucketOf(COHORT_SEED, address, 0)
  return drains.some((drain) => covers(drain, { target }) && bucket < bucketsOfPercent(100 * (drain.share ?? 1)))
}

/** What the dashboard asks, and the headline that it and the command print. */
async function tell(history, request, status) {
  const site = siteIn(request)
  const service = request.target.startsWith('site:') ? '' : request.target.split('/')[0]
  const choice = { site, service, percent: Math.round(100 * (request.share ?? 1)) }
  const { target, applied } = readChoice(status, choice)
  const end = applied ? suggestEnd(applied, false) : request.for && { for: request.for }
  const get = (path, query) => history.get(`${path}?${new URLSearchParams(query)}`)
  const preview = await get('overrides/preview', { target, action: 'drain', share: choice.percent / 100, ...end })
  const clients = await get('clients', { service: service || 'web', ...askForMoves(choice, preview) })
  const outlook = { ...choice, sites: [], preview, clients, service: service || undefined }
  const { heading, lead, isRisky } = drainHeadline(outlook)
  return { preview, clients, isRisky, text: `${heading} ${lead}` }
}

function compare(history, request, told, after) {
  const { preview, text } = told
  const claim = (isTrue, what) => assert.ok(isTrue, `${what}: "${text}" ${JSON.stringify(preview.detours)}`)
  compareMoves(request, told, after, claim)
  const now = preview.detours.filter(({ from }) => from === undefined)
  for (const service of preview.affected.services) {
    // A draw of the weights differs from the last one.
    const noise = history.fleet.settings.services[service].policy === 'weighted' ? TOLERANCE : 0
    for (const [i, family] of FAMILIES.entries()) {
      const added = measureHarm(history, request, service, [told.before, after], i)
      for (const [kind, words] of Object.entries(WORDS)) {
        const what = `${service} ${family} ${kind}`
        const share = added[kind]
        const detour = now.find((some) => `${some.service} ${some.family} ${some.kind}` === what)
        if (detour !== undefined) claim(share > 0, `no client has ${what}`)
        if (detour?.share) claim(Math.abs(detour.share - share) < TOLERANCE, `${share} of the clients have ${what}`)
        if (share <= noise) continue
        SEEN[kind]++
        if (request.share !== undefined) SEEN.partialHarm++
        claim(detour !== undefined, `the preview lacks ${what}`)
        claim(words.test(text) && told.isRisky, `the headline and the button lack ${what}`)
        if (kind !== 'stays' || family !== 'ipv4' || share > 1 - TOLERANCE) continue
        SEEN.someStay++
        const isAll = new RegExp(
          `all clients of [\\w, ]*${service}[\\w, ]* stay|${service}[\\w, ]* no other healthy site`,
        )
        claim(!isAll.test(text), `only some clients of ${service} stay`)
      }
    }
  }
  for (const [kind, words] of Object.entries(WORDS))
    claim(!words.test(text) || now.some((detour) => detour.kind === kind), `no client has ${kind}`)
}

/** How a headline tells each harm. */
const WORDS = {
  stays: /Do not shut \w+ down: (?!it keeps)/,
  drained: /which (is|are) drained/,
  down: /which (is|are) down/,
  no_address: /lose their/,
}

/** The share of the networks that newly have each harm. Clients that are to leave the target count if they stay, as they did before. */
function measureHarm(history, request, service, looks, family) {
  const [was, is] = looks.map(({ answers, overrides }) =>
    answers[service][family].map(({ sites, network, country }) => {
      const pools = sites.map((site) => `${service}/${site}`)
      const isDead = sites.every((site) => history.fleet.dead.has(site))
      const isIn = (drains) => pools.some((pool) => isDrainedFor(network, drains, pool))
      const kind =
        sites.length === 0 ? 'no_address' : isDead ? 'down' : isIn([request]) ? 'stays' : isIn(overrides) && 'drained'
      return { kind, key: `${kind} ${country} ${sites} ${isDrainedFor(network, [request], request.target)}` }
    }),
  )
  const earlier = Map.groupBy(was, ({ key }) => key)
  const added = { stays: 0, drained: 0, down: 0, no_address: 0 }
  for (const [key, alike] of Map.groupBy(is, (answer) => answer.key)) {
    const { kind } = alike[0]
    const old = kind === 'stays' ? 0 : (earlier.get(key)?.length ?? 0)
    if (kind) added[kind] += Math.max(0, alike.length - old) / is.length
  }
  return added
}

function compareMoves(request, { clients, text, before }, after, claim) {
  const shares = ({ answers }, service) => {
    const located = answers[service][0].filter(({ country }) => country !== '??')
    return SITE_NAMES.map((site) => located.filter(({ sites }) => sites.includes(site)).length / located.length)
  }
  const gainers = new Set()
  for (const { service, moves } of clients.services ?? [clients]) {
    const was = shares(before, service)
    const is = shares(after, service)
    for (const [i, site] of SITE_NAMES.entries()) {
      const told = moves.reduce(
        (sum, { from, to, share }) => sum + (to === site ? share : from === site ? -share : 0),
        0,
      )
      claim(Math.abs(told - (is[i] - was[i])) < TOLERANCE, `${site} gains ${is[i] - was[i]} of ${service}, not ${told}`)
      if (is[i] - was[i] > TOLERANCE) gainers.add(site)
    }
  }
  if (gainers.size > 0) SEEN.moves++
  claim(gainers.size === 0 || !/no traffic/.test(text), 'clients move')
  const isReturn = gainers.has(siteIn(request))
  if (isReturn) SEEN.returns++
  claim(!isReturn || (/ back to /.test(text) && !/Draining/.test(text)), 'clients return')
}
