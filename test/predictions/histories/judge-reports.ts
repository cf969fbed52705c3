import assert from 'node:assert'
import { reportSummary, reportTables, statusHeadline } from '@windrose/messages'
import { groupServices } from '../../../packages/dashboard/src/now/group-services.ts'
import { userImpact } from '../../../packages/dashboard/src/now/user-impact.ts'
import { serviceHeadline } from '../../../packages/dashboard/src/service/headline.ts'
import { listChanges } from '../../../packages/dashboard/src/timeline/changes.ts'
import { timelineHeadline } from '../../../packages/dashboard/src/timeline/headline.ts'
import { layLanes } from '../../../packages/dashboard/src/timeline/lanes.ts'
import { SERVICES } from './play-history.ts'
import { ClientWatch } from './watch-clients.ts'

/** How often the judge has compared each kind of claim with the answers. */
export const SEEN = {
  mayFail: 0,
  flapping: 0,
  errors: 0,
  errorsAgain: 0,
  failover: 0,
  shorterThanTtl: 0,
  availability: 0,
  destinations: 0,
  destinationChanged: 0,
  destinationDown: 0,
  timelineMoves: 0,
  secondOutage: 0,
  recovered: 0,
  ranOut: 0,
  expired: 0,
  fallback: 0,
}

/** The checks have their defaults, so a verdict follows a failure or a repair within this time, also with two servers. */
const VERDICT_MS = 15_000
/** Clients ask once a second, and servers do not act at the same moment. */
const EXACT_MS = 2500
/** A report gives one figure for times that its probes cannot tell apart. */
const TOGETHER_SECONDS = 3
/** In the table of services: for how long new connections could fail. */
const DURATION_COLUMN = 4

/** Compares Now, while a history is played, and then the Timeline and each report, with what clients got. */
export function judgeReports(history) {
  const watch = new ClientWatch(history)
  /** By incident: the last time at which Now said that its errors had ended. */
  const ended = new Map()
  return {
    async second() {
      watch.take()
      const isCalm = history.outages.every(({ toMs }) => history.nowMs - toMs > 40_000)
      if (!isCalm && watch.samples.length % 4 === 0) judgeNow(watch, await history.fleet.status(), ended)
    },
    after: () => judgeServing(history),
    async end() {
      const { incidents } = await history.get('incidents')
      const { transitions } = await history.get('transitions?limit=1000')
      const availability = await history.get('availability')
      judgeTimeline(watch, { incidents, transitions, actions: [] }, await history.fleet.status())
      const reports = []
      for (const { id } of incidents) reports.push(await history.get(`incidents/${id}`))
      for (const outage of history.outages) judgeListed(watch, outage, reports)
      for (const report of reports) {
        judgeFailovers(watch, report, availability)
        for (const service of report.services) judgeDestinations(watch, report, service, history.fleet.settings)
      }
    },
  }
}

function claim(isTrue, what, told) {
  assert.ok(isTrue, `${what}: ${JSON.stringify(told)}`)
}

const format = (at) => new Date(at).toISOString()

/** A time has a date only if that is not today's. */
function readClock(text, { now }) {
  return Date.parse(`${now.slice(0, text.includes(' ') ? 5 : 11)}${text.replace(' ', 'T')}Z`)
}

/** Compares "served from", on Now and on the page of a service, with the answers. */
async function judgeServing(history) {
  const look = (service) =>
    new Set(['ipv4', 'ipv6'].flatMap((family) => history.ask(service, family, 64)).flatMap(({ sites }) => sites))
  const before = SERVICES.map(look)
  const { services } = await history.get('services')
  const groups = groupServices(services, await history.fleet.status())
  for (const [i, service] of SERVICES.entries()) {
    const got = look(service)
    const { serving, fallbacks, harm } = groups.find(({ members }) => members[0].service === service)
    if (harm !== '' || got.symmetricDifference(before[i]).size > 0) continue
    const { heading } = serviceHeadline({ ...services.find((row) => row.service === service), endpoints: [] }, String)
    const { failover } = history.fleet.settings.services[service].policy
    for (const told of [serving, heading.split(', and not')[0].match(/\b(fra|ams|iad|sin)\b/g)]) {
      claim(got.isSubsetOf(new Set(told)), `${service} is served from ${[...got]}`, told)
      // With other policies, a site may have only clients that the judge lacks.
      if (failover) claim(got.size === told.length, `${service} is served only from ${[...got]}`, told)
    }
    if (!failover || fallbacks.length === 0) continue
    SEEN.fallback++
    claim(
      !fallbacks.some((site) => got.has(site) || history.fleet.dead.has(site)),
      `no fallback of ${service}`,
      fallbacks,
    )
  }
}

/** Each outage that clients have felt until its verdict is in a report. */
function judgeListed(watch, { site, fromMs, toMs }, reports) {
  for (const service of SERVICES.filter(
    (name) => toMs - fromMs > VERDICT_MS && watch.wasAnswered(name, site, fromMs),
  )) {
    const rows = reports
      .flatMap((report) => (report.site === site ? report.services : []))
      .filter((row) => row.service === service)
    const isIt = ({ began }) => watch.outageAt(site, Date.parse(began.latest), EXACT_MS)?.fromMs === fromMs
    claim(
      rows.some(({ outages }) => outages.some(isIt)),
      `no report has the outage of ${service}/${site} at ${format(fromMs)}`,
      rows,
    )
    claim(
      rows.every(({ moved }) => moved !== null),
      `it is unknown where the clients of ${service}/${site} went`,
      rows,
    )
  }
}

function judgeNow(watch, status, ended) {
  const now = Date.parse(status.now)
  const { heading, lead } = statusHeadline(status)
  const last = watch.samples.at(-1)
  claim(!/fail their probes.* All \d+ endpoints .* are up/.test(lead), 'the lead contradicts itself', lead)
  const failing = status.incidents.flatMap(({ site, services }) =>
    services.flatMap(({ service }) =>
      watch.fails(last, service, site) && now - watch.outageAt(site, now).fromMs > VERDICT_MS
        ? `${service}/${site}`
        : [],
    ),
  )
  const until = heading.match(/may fail until (.*) UTC/)?.[1]
  if (/flapping/.test(heading)) SEEN.flapping++
  if (until !== undefined) {
    SEEN.mayFail++
    const isDead = status.incidents.some(({ site }) => watch.outageAt(site, now, VERDICT_MS))
    claim(isDead, 'all sites work, so nothing can fail', heading)
    const untilMs = readClock(until, status)
    const isFresh = (pool) => last.answers[pool.split('/')[0]].some(({ sites }) => sites.includes(pool.split('/')[1]))
    for (const pool of failing.filter((candidate) => !isFresh(candidate)))
      claim(last.cachedUntil[pool] < untilMs + EXACT_MS, `caches have ${pool} for longer`, heading)
  }
  if (/go to other sites/.test(heading)) {
    const cached = failing.filter((pool) => last.cachedUntil[pool] > now + EXACT_MS)
    claim(cached.length === 0, `clients of ${cached} still fail`, heading)
  }
  for (const incident of status.incidents) judgeErrors(watch, incident, status, ended)
}

function judgeErrors(watch, incident, status, ended) {
  const { id, site, services, firstFailureAt } = incident
  const now = Date.parse(status.now)
  const [row] = userImpact(incident, status)
  const isIn = (at, margin) => row.bars.some(({ from, to }) => at >= from - margin && at <= to + margin)
  SEEN.errors++
  for (const sample of watch.between(Date.parse(firstFailureAt), now - VERDICT_MS)) {
    const { at } = sample
    const outage = watch.outageAt(site, at, VERDICT_MS)
    if (outage === undefined) claim(!isIn(at, 0), `the bar of errors covers ${format(at)}, when ${site} worked`, row)
    // The bar begins with the first failed probe, and the probes can miss a short outage.
    else if (at - outage.fromMs > VERDICT_MS && services.some(({ service }) => watch.fails(sample, service, site)))
      claim(isIn(at, EXACT_MS), `the bar of errors at ${site} lacks ${format(at)}`, row)
  }
  if (!row.verdict.startsWith('Ongoing')) ended.set(id, { at: now, end: row.bars.at(-1)?.to ?? 0 })
  else if (ended.has(id) && ended.get(id).at - ended.get(id).end > 2 * VERDICT_MS) {
    SEEN.errorsAgain++
    claim(!isIn(ended.get(id).end + VERDICT_MS / 2, 0), 'the bar of errors rewrites the past', row)
  }
}

/** The bounds in `9 s to 2 min 3 s`, `up to 5 s` or `7 s`, in seconds. */
function readLasted(text) {
  const [low, high = low] = text
    .split(' to ')
    .map((part) => 60 * (part.match(/(\d+) min/)?.[1] ?? 0) + Number(part.match(/(\d+) s/)?.[1] ?? 0))
  return { low, high }
}

function judgeFailovers(watch, report, availability) {
  const { site, id } = report
  const { rows } = reportTables(report).find(({ title }) => title === 'Services')
  const outages = report.services.flatMap((service) => service.outages.map((outage) => ({ service, outage })))
  const slack = EXACT_MS / 1000
  const { effects } = reportSummary(report)
  const failedOver = effects.join(' ').match(/DNS failed over for ([^.]*)/)?.[1] ?? ''
  let longest = 0
  for (const [i, { service, outage }] of outages.entries()) {
    const real = watch.outageAt(site, Date.parse(outage.began.latest), EXACT_MS)
    claim(real !== undefined, `${site} worked`, outage)
    const cell = rows[i][DURATION_COLUMN]
    const length = (real.toMs - real.fromMs) / 1000
    longest = Math.max(longest, length)
    const name = service.service
    const wasAnswered = watch.wasAnswered(name, site, real.fromMs)
    const failed = watch.failedSeconds(name, real)
    const stranded = watch
      .between(real.fromMs + VERDICT_MS, real.toMs)
      .filter((sample) => watch.isStranded(sample, name))
    if (service.outages.length === 1 && stranded.length > VERDICT_MS / 1000)
      claim(!failedOver.includes(name), `${name} had only dead sites for ${stranded.length} s`, effects)
    if (wasAnswered && service.unserved.length === 0 && outage.left !== null && service.moved?.moved.length > 0)
      claim(failedOver.includes(name), `${name} failed over`, effects)
    // A time without a healthy address may stand for the whole outage.
    const unserved = reportTables(report).flatMap((table) => (table.title === 'No healthy address' ? table.rows : []))
    const figures = /\d/.test(cell)
      ? [cell]
      : unserved.flatMap(([clients, lasted]) => (clients.startsWith(name) ? lasted : []))
    if (/\d/.test(cell))
      claim(readLasted(cell).low <= length + 1, `the failures outlast the outage of ${length} s`, rows[i])
    // The server also knows clients that the judge lacks, and the row does not count those of one family without an address.
    const isMixed = service.unserved.some(({ clients }) => clients !== name)
    if (failed <= slack || !wasAnswered || isMixed) continue
    const margin = service.unserved.length === 0 ? slack : slack + TOGETHER_SECONDS
    const fits = figures
      .map(readLasted)
      .find((bounds) => bounds.low - margin <= failed && failed <= bounds.high + margin)
    claim(fits !== undefined, `clients of ${name}/${site} failed for ${failed} s`, [rows[i], effects])
    const { low, high } = fits
    if (service.unserved.length > 0) {
      if (/\d/.test(cell) && !failedOver.includes(name)) SEEN.ranOut++
      continue
    }
    SEEN.failover++
    if (failed === length) SEEN.shorterThanTtl++
    const { costliest } = availability.services.find((row) => row.service === service.service)
    const loss = costliest.find(({ incident }) => incident === id)
    if (loss === undefined || service.outages.length > 1) continue
    SEEN.availability++
    const lasted = (Date.parse(loss.to) - Date.parse(loss.from)) / 1000
    // Availability counts one probe in each interval.
    claim(lasted >= low - 7 && lasted <= high + 7, `availability says ${lasted} s`, rows[i])
    claim(loss.lostSeconds === service.lostSeconds, `availability has lost ${loss.lostSeconds} s`, service)
  }
  const worst = effects.join(' ').match(/could fail for ([^(.]*)/)?.[1]
  if (worst) claim(readLasted(worst).low <= longest + 1, `the summary outlasts the outage of ${longest} s`, effects)
}

function judgeDestinations(watch, { site, now }, { service, destinations, outages }, { services }) {
  const periods = destinations.map(({ from, to, moved }) => ({
    from: Date.parse(from),
    to: Date.parse(to ?? now),
    moved,
  }))
  if (periods.length > 1) SEEN.destinationChanged++
  for (const { from, to, moved } of periods) {
    const samples = watch.between(from + EXACT_MS, to - EXACT_MS)
    for (const { to: target, isDown = false } of samples.length === 0 ? [] : moved) {
      if (isDown) SEEN.destinationDown++
      const isDead = ({ at }) => watch.outageAt(target, at - VERDICT_MS) && watch.outageAt(target, at)
      const isAlive = ({ at }) => !watch.outageAt(target, at, VERDICT_MS)
      claim(!samples.some(isDown ? isAlive : isDead), `${target} was ${isDown ? 'alive' : 'dead'}`, destinations)
    }
  }
  // With weights, no client has a site of its own.
  if (services[service].policy === 'weighted') return
  for (const { left, ended } of outages.filter((outage) => outage.left !== null)) {
    for (const sample of watch.between(Date.parse(left.latest) + EXACT_MS, Date.parse(ended.earliest))) {
      const near = periods.filter(({ from, to }) => sample.at > from - EXACT_MS && sample.at < to + EXACT_MS)
      const told = near.flatMap(({ moved }) => moved.map(({ to }) => to))
      const got = [...watch.destinations(sample, service, site)].filter((siteName) => siteName !== site)
      if (got.length > 0) SEEN.destinations++
      const lacking = got.filter((siteName) => !told.includes(siteName))
      claim(lacking.length === 0, `clients of ${service}/${site} got ${lacking} at ${format(sample.at)}`, destinations)
    }
  }
}

function judgeTimeline(watch, happened, status) {
  const now = Date.parse(status.now)
  const listed = new Set()
  for (const change of listChanges(happened, now).toReversed()) {
    const { at, subject, text, detail = '', isHarm } = change
    const [, service, target] = `${text} ${detail}`.match(/of (\w+) rerouted, mostly to (\w+)/) ?? []
    if (service !== undefined) {
      SEEN.timelineMoves++
      const samples = watch.between(at - EXACT_MS, at + 2 * EXACT_MS)
      const isGot = samples.some(({ answers }) => answers[service].some(({ sites }) => sites.includes(target)))
      const isDead = watch.outageAt(target, at - VERDICT_MS) && watch.outageAt(target, at + EXACT_MS)
      claim(isGot || !isDead, `nobody got ${target}, which was dead`, change)
    }
    const [, expired] = text.match(/^for (\w+) have expired/) ?? []
    if (expired !== undefined) {
      SEEN.expired++
      const near = watch.between(at - EXACT_MS, at + 2 * EXACT_MS)
      const isCached = (sample) => change.names.some((name) => watch.fails(sample, name, expired))
      claim(!near.every(isCached), `caches still had ${expired}`, change)
    }
    for (const name of text.startsWith('left the answers') ? change.names : []) {
      const near = watch.between(at - 2 * EXACT_MS, at + EXACT_MS)
      claim(!near.every(({ sites }) => sites[name].includes(subject)), `${name} still answered with ${subject}`, change)
    }
    if (!isHarm || !/^(is|are) down/.test(text)) continue
    const site = subject.match(/fra|ams|iad|sin/)[0]
    const real = watch.outageAt(site, at, VERDICT_MS)
    claim(real !== undefined, `${site} worked`, change)
    // The pools that a drain keeps out have no incident, and only their endpoints are listed.
    if (subject === site) listed.add(real)
    else if (listed.has(real)) claim(!isToldOf(change, happened, site), 'an outage is listed twice', change)
    if (watch.outageAt(site, real.fromMs - 1, 600_000)) SEEN.secondOutage++
  }
  const { sites } = layLanes({ ...happened, problems: [], isDown: () => false }, watch.samples[0].at, now)
  for (const [site, marks] of sites)
    for (const mark of marks.filter(({ kind }) => kind === 'down')) {
      const worked = watch.between(mark.from, mark.to).find(({ at }) => !watch.outageAt(site, at, VERDICT_MS))
      claim(worked === undefined, `the lane of ${site} is red although it worked`, mark)
    }
  const { heading, lead } = timelineHeadline(happened, 'hour', now, status)
  const [, site, time] = heading.match(/^(\w+) went down.* at (.+)\.$/) ?? []
  if (site === undefined) return
  const real = watch.outageAt(site, readClock(time, status) + 999, VERDICT_MS)
  claim(real !== undefined, `${site} worked`, heading)
  const after = lead.match(/recovered after ([^.]*)/)?.[1]
  claim(after !== undefined, `${site} has recovered`, `${heading} ${lead}`)
  SEEN.recovered++
  const told = 1000 * readLasted(after).low
  const lastedMs = real.toMs - real.fromMs
  // An incident can begin late, when a drain ends. Minutes are rounded.
  claim(
    told < lastedMs + VERDICT_MS + (/min/.test(after) ? 60_000 : 0),
    `it lasted ${lastedMs} ms`,
    `${heading} ${lead}`,
  )
}

/** Whether an incident has told of all endpoints of an event. */
function isToldOf({ at, names }, { incidents }, site) {
  const { services } = incidents.find(
    (incident) => incident.site === site && Date.parse(incident.downAt) <= at + VERDICT_MS,
  )
  return names.every((name) => services.some(({ service }) => name.startsWith(`${service}/`)))
}
