import { formatClock, formatIncident, statusHeadline, worstIncidentsFirst } from '@windrose/messages'
import fc from 'fast-check'
import { formatIncidentLine, incidentRows } from '../../packages/cli/src/status/incident-rows.ts'
import { offerDrains } from '../../packages/dashboard/src/now/offer-drains.ts'
import { listChanges } from '../../packages/dashboard/src/timeline/changes.ts'
import { timelineHeadline } from '../../packages/dashboard/src/timeline/headline.ts'
import { toIncidentBody } from '../../packages/monitoring/src/incidents/incident.ts'
import { problemsOf } from '../../packages/monitoring/src/incidents/incident-problems.ts'
import { stepIncidents } from '../../packages/monitoring/src/incidents/step-incidents.ts'
import { describeProblems } from '../../packages/monitoring/src/notifications/compose-text.ts'

const SITES = ['ams', 'fra', 'iad', 'ord', 'sin']
const SERVICES = ['web', 'api', 'vpn']
/** By the number of endpoints that are up in a pool of two. With 3, both are up again, and the pool is still avoided. */
const STATES = ['down', 'partial', 'up', 'flapping']
/** Steps are so far apart that each is an event of its own. */
const timeOf = (step) => Date.UTC(2026, 11, 17, 11, 5 * step)

const pools = fc.oneof(
  fc.constant([2, 2, 2]),
  fc.constant([0, 0, 0]),
  fc.array(fc.nat(3), { minLength: 3, maxLength: 3 }),
)
/** The endpoints that are up, by step, site and service. Site sin is always healthy. */
const histories = fc
  .array(fc.tuple(pools, pools, pools, pools, fc.constant([2, 2, 2])), { minLength: 1, maxLength: 4 })
  .map(flapOnlyAfterFailures)

function flapOnlyAfterFailures(worlds) {
  let before = SITES.map(() => [2, 2, 2])
  return worlds.map((world) => {
    before = world.map((site, i) => site.map((up, j) => (up === 3 && before[i][j] === 2 ? 2 : up)))
    return before
  })
}

const stateIn = (world, site, service) => STATES[world[SITES.indexOf(site)][SERVICES.indexOf(service)]]
const countDown = (world, site) => SERVICES.filter((service) => stateIn(world, site, service) === 'down').length

/** Plays a history through the code that keeps incidents, and returns what a server would show at its end. */
function play(history) {
  const kept = history.reduce((known, world, step) => {
    const at = timeOf(step)
    const avoided = SITES.flatMap((site) =>
      SERVICES.filter((service) => stateIn(world, site, service) !== 'up').map((service) => {
        const isPartial = stateIn(world, site, service) === 'partial'
        const harm = {
          failure: stateIn(world, site, service) === 'flapping' ? undefined : stateIn(world, site, service),
          began: { earliest: at, latest: at },
          reach: 0,
          unserved: [],
        }
        return {
          ...harm,
          site,
          service,
          isPartial,
          isKeptOut: false,
          firstFailureAt: at,
          cause: { reason: 'timeout' },
          ttlMs: 30_000,
        }
      }),
    )
    const recoveryOf = () => ({ earliest: at, latest: at })
    return stepIncidents(known, {
      at,
      recoveryOf,
      avoided,
      servers: [],
      stateOf: () => 'up',
      full: [],
      moves: new Map(),
    })
  }, [])
  const world = history.at(-1)
  const sites = SITES.map((name, i) => {
    const up = world[i].reduce((sum, count) => sum + Math.min(count, 2), 0)
    return { name, title: name, endpoints: { total: 6, up, down: 6 - up, failing: 6 - up, flapping: 0, unknown: 0 } }
  })
  const all = kept.map(toIncidentBody)
  const status = {
    ...{
      ready: true,
      basis: 'witnesses',
      prober: { targets: 30 },
      config: {},
      problems: [],
      notes: [],
      causes: [],
      overrides: [],
    },
    now: new Date(timeOf(history.length)).toISOString(),
    sites,
    services: SERVICES.map((name) => ({ name, endpoints: { total: 10, unknown: 0 } })),
    incidents: all.filter(({ upAt }) => upAt === null),
  }
  return { world, status, all, open: kept.filter(({ upAt }) => upAt === undefined) }
}

const listOf = (names) => `(?:${names.join('|')})(?:(?:, | and )(?:${names.join('|')}))*`
const PREDICATE = `(?:(?:is|are|went) (down|flapping)|(?:has|have|had) too few healthy endpoints)(?: for (${listOf(SERVICES)}))?`
const SENTENCE = new RegExp(`(${listOf(SITES)}) ((?:(?:, and )?${PREDICATE})+)(?: at (?<time>[\\d:]{8}))?`, 'g')

/** Reads a text as a person would: every site of a subject with every service of its predicate, or with all if it names none. */
function readClaims(text) {
  const split = (list) => list.split(/, | and /)
  return [...text.matchAll(SENTENCE)].flatMap((sentence) =>
    [...sentence[2].matchAll(new RegExp(PREDICATE, 'g'))].flatMap(([, down, services]) =>
      split(sentence[1]).flatMap((site) =>
        (services === undefined ? SERVICES : split(services)).map((service) => {
          return { site, service, state: down ?? 'partial', time: sentence.groups.time }
        }),
      ),
    ),
  )
}

/** `step` is the time of the claims that name none. */
function expectTrue(text, history, step = history.length - 1) {
  const claims = readClaims(text)
  const untrue = claims.filter(({ site, service, state, time }) => {
    const world = time ? history.find((_, i) => formatClock(timeOf(i), timeOf(0)) === time) : history[step]
    return stateIn(world, site, service) !== state
  })
  expect({ text, untrue, hasClaims: claims.length > 0 }).toEqual({ text, untrue: [], hasClaims: true })
}

const forAllHistories = (check) =>
  fc.assert(
    fc.property(histories, (history) => {
      const shown = play(history)
      fc.pre(shown.open.length > 0)
      check(history, shown)
    }),
    { numRuns: 300 },
  )

test('the headline, notices and status claim only what is true of each site and service', async () => {
  await forAllHistories((history, { status, open }) => {
    const { heading, lead } = statusHeadline(status)
    const incidents = (site) => open.find((incident) => incident.site === site)
    const context = {
      seenFrom: [],
      sites: [],
      manualPools: new Set(),
      incidents,
      respondsWithErrors: () => false,
      findChange: () => undefined,
    }
    const failing = open.map(problemsOf).filter(({ length }) => length > 0)
    const notices = failing.map((problems) => describeProblems('New', problems, context))
    for (const text of [heading, lead, ...notices, ...status.incidents.map(formatIncidentLine)])
      expectTrue(text, history)
  })
})

test('the text of an incident names every service that is failing at its site', async () => {
  await forAllHistories((_, { world, status }) => {
    const named = status.incidents.flatMap((incident) => readClaims(formatIncident(incident)))
    expect(named).toHaveLength(world.flat().filter((up) => up !== 2).length)
  })
})

test('the timeline and the history claim only what was true at the time that they give', async () => {
  await forAllHistories((history, { status, all }) => {
    const { heading, lead } = timelineHeadline({ incidents: all, actions: [] }, 'hour', timeOf(0), status)
    expectTrue(`${heading} ${lead}`, history)
    const changes = listChanges({ transitions: [], actions: [], incidents: all })
    const rows = [
      ...all.flatMap(incidentRows).map(([at, text]) => [Date.parse(at), text]),
      ...changes.map(({ at, subject, text }) => [at, `${subject} ${text}`]),
    ]
    for (const [at, text] of rows.filter(([, text]) => / down|too few/.test(text))) {
      expectTrue(text, history, (at - timeOf(0)) / (timeOf(1) - timeOf(0)))
    }
  })
})

test('the first site named and the first button are for the site that is down for most services', async () => {
  await forAllHistories((_, { world, status, all }) => {
    const { heading, lead } = statusHeadline(status)
    const timeline = timelineHeadline({ incidents: all, actions: [] }, 'hour', timeOf(0), status).heading
    const [offer] = offerDrains(worstIncidentsFirst(status.incidents, status)[0], status)
    const firsts = [...[heading, lead].map((text) => readClaims(text)[0].site), offer.target.slice(-3)]
    const most = Math.max(...SITES.map((site) => countDown(world, site)))
    expect(firsts.map((site) => countDown(world, site))).toEqual([most, most, most])
    if (most === SERVICES.length) expect(countDown(world, readClaims(timeline)[0].site)).toBe(most)
  })
})

test('no button offers to drain a healthy pool', async () => {
  await forAllHistories((_, { world, status }) => {
    for (const { target } of status.incidents.flatMap((incident) => offerDrains(incident, status))) {
      const [service, site] = target.split(/[:/]/)
      if (service === 'site') expect(countDown(world, site)).toBe(SERVICES.length)
      else expect(stateIn(world, site, service)).not.toBe('up')
    }
  })
})
