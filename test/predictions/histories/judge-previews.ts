import assert from 'node:assert'
import { drainHeadline } from '@windrose/messages'
import { SITE_NAMES } from '../world.ts'
import { SERVICES } from './play-history.ts'

/** How often the judge has seen each thing that a preview must tell. */
export const SEEN = { stays: 0, drained: 0, no_address: 0, moves: 0, inForce: 0, overlaps: 0 }

const FAMILIES = ['ipv4', 'ipv6']
/** All networks of each IPv4 prefix of the database. */
const NETWORKS = 256
/** Weights are drawn for each query, and a partial drain takes the networks by their hash. */
const TOLERANCE = 0.06

/** Previews each drain of a history, and compares that with the answers before and during the drain. */
export function judgePreviews(history) {
  let told = false
  const look = () =>
    Object.fromEntries(SERVICES.map((name) => [name, FAMILIES.map((family) => history.ask(name, family, NETWORKS))]))
  return {
    async before({ kind, request }) {
      // Other events would make it unknown what a booking meets, and one that begins or ends would change the answers.
      const { overrides, planned } = await history.get('overrides')
      const changes = [...overrides, ...planned].flatMap(({ startsAt, expiresAt }) => [startsAt, expiresAt])
      const isCalm = changes.every(
        (time) => !(Date.parse(time) > history.nowMs - 2000 && Date.parse(time) < history.nowMs + 15_000),
      )
      told = request &&
        kind !== 'booking' &&
        isCalm &&
        !isFlapping(history) && { ...(await tell(history, request)), before: look(), overrides }
    },
    async after({ request }) {
      if (!told) return
      const after = look()
      const { overrides } = await history.get('overrides')
      // The dashboard offers no drain under one that is as large.
      if (
        told.overrides.some(
          (override) => covers(override, request) && (override.share === undefined || override.share === request.share),
        )
      )
        return
      // Of two partial drains with different targets, the larger decides alone.
      if (overrides.some((override) => covers(override, request) && override.share > request.share)) return
      compare(history, request, told, after, overrides)
      if (told.overrides.some((override) => covers(override, request))) return
      SEEN.inForce++
      compare(history, request, { ...told, ...(await tell(history, request)) }, after, overrides)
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
        const isDrained = (site) => inForce.some((override) => covers(override, { target: `${service}/${site}` }))
        const site = history
          .ask(service, 'ipv4', 4)
          .flatMap(({ sites }) => sites)
          .find(isDrained)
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

/** What the dashboard asks, and the headline that it and the command print. */
async function tell(history, request) {
  const { target, share = 1 } = request
  const site = siteIn(request)
  const isOneService = !target.startsWith('site:')
  const percent = Math.round(100 * share)
  const preview = await history.get(`overrides/preview?target=${target}&action=drain`)
  const scope = isOneService ? `service=${target.split('/')[0]}&only=service` : 'service=web&services=all'
  const clients = await history.get(`clients?${scope}&drain=${encodeURIComponent(`${site}=${percent}%`)}`)
  const { heading, lead } = drainHeadline({
    site,
    sites: [],
    preview,
    clients,
    service: isOneService ? clients.service : undefined,
    percent,
  })
  return { preview, clients, text: `${heading} ${lead}` }
}

function compare(history, request, { preview, clients, text, before }, after, overrides) {
  const site = siteIn(request)
  const claim = (isTrue, what) => assert.ok(isTrue, `${what}: "${text}" ${JSON.stringify(preview.detours)}`)
  const shares = (answers) => {
    const located = answers.filter(({ network }) => !network.includes(':'))
    return SITE_NAMES.map((siteName) => located.filter(({ sites }) => sites.includes(siteName)).length / located.length)
  }
  const gainers = new Set()
  for (const { service, moves } of clients.services ?? [clients]) {
    const was = shares(before[service][0])
    const is = shares(after[service][0])
    for (const [i, siteName] of SITE_NAMES.entries()) {
      const told = moves.reduce(
        (sum, { from, to, share }) => sum + (to === siteName ? share : from === siteName ? -share : 0),
        0,
      )
      claim(
        Math.abs(told - (is[i] - was[i])) < TOLERANCE,
        `${siteName} gains ${is[i] - was[i]} of ${service}, not ${told}`,
      )
      if (is[i] - was[i] > TOLERANCE) gainers.add(siteName)
    }
  }
  if (gainers.size > 0) SEEN.moves++
  claim(gainers.size === 0 || !/no traffic/.test(text), 'clients move')
  if (request.share !== undefined) return

  const found = preview.affected.services.flatMap((service) =>
    FAMILIES.flatMap((family, i) => {
      const isDrained = (siteName) =>
        overrides.some((drain) => drain.share === undefined && covers(drain, { target: `${service}/${siteName}` }))
      const was = before[service][i]
      const is = after[service][i]
      const kinds = is.flatMap(({ sites }, client) => {
        if (sites.includes(site)) return history.fleet.dead.has(site) ? [] : 'stays'
        const had = was[client].sites
        if (sites.length === 0)
          return was.some((earlier) => earlier.country === is[client].country && earlier.sites.length === 0)
            ? []
            : 'no_address'
        return sites.some(isDrained) && !had.some((siteName) => siteName !== site && isDrained(siteName))
          ? 'drained'
          : []
      })
      return [...new Set(kinds)].map((kind) => ({ service, family, kind }))
    }),
  )
  const format = ({ service, family, kind }) => `${service} ${family} ${kind}`
  const now = preview.detours.filter(({ from }) => from === undefined)
  for (const finding of found) {
    SEEN[finding.kind]++
    claim(
      now.some((told) => format(told) === format(finding)),
      `the preview lacks ${format(finding)}`,
    )
  }
  // The database has no client at some places that the server tells apart, but every client can stay.
  const stays = found.some(({ kind }) => kind === 'stays')
  claim(stays === /Do not shut/.test(text), stays ? 'clients stay' : 'no client stays')
  claim(
    !found.some(({ kind }) => kind === 'drained') || /which (is|are) drained/.test(text),
    'clients get a drained site',
  )
  claim(!found.some(({ kind }) => kind === 'no_address') || /lose their/.test(text), 'clients lose their address')
}
