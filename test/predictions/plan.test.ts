import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { planHeadline } from '@windrose/cli/plan/plan-headline'
import { POPULATIONS } from '@windrose/geo'
import { RandomStream } from '@windrose/simulator/random-stream'
import { CLOCK } from '@windrose/what-if/clock'
import { runPlan } from '@windrose/what-if/plan/run-plan'
import { drawKey, KEYS, RandomConfigurations, seedsOf } from './random-configurations.ts'
import { ask, openConfiguration, readSource, siteOfTarget, sitesOf, stateUnder } from './served-answers.ts'
import { CLIENTS, MOVED_CLIENTS, SITE_NAMES, ZONE } from './world.ts'

/*
 * Changes one key of a random configuration, and holds the plan to what the name server answers before and after. It reads only
 * what the user of a plan reads.
 */

const configurations = new RandomConfigurations()
afterAll(() => configurations.remove())

const SEEDS = 10
/** A broken guarantee would refuse every candidate. */
const START_KEYS = KEYS.filter((key) => !key.startsWith('guarantees'))
/** The options of checks are a third of all keys, and all act alike. `drawKey` finds them too. */
const DUE_KEYS = KEYS.filter((key) => !key.startsWith('checks.*.'))
const SOURCE_KEYS = KEYS.filter((key) => key.includes('.sources.'))

test.each(seedsOf(SEEDS))(
  'a plan names each changed key, and moves clients as the name server does: seed %i',
  async (seed) => {
    const draw = new RandomStream(`plan ${seed}`)
    let settings = await configurations.draw(draw, START_KEYS)
    if (seed % 2 === 0)
      settings = (await configurations.change(draw, settings, draw.pick(SOURCE_KEYS)))?.settings ?? settings
    const before = await openConfiguration({ file: configurations.write(settings, 'before.yaml') })
    // Each key has its turn. Those of services move most clients, and get more.
    const due = DUE_KEYS.filter((_, i) => i % SEEDS === seed % SEEDS)
    const faults = []
    let judged = 0
    for (const key of [...due, draw.pick(SOURCE_KEYS), ...Array.from({ length: 2 }, () => drawKey(draw))]) {
      const change = await configurations.change(draw, settings, key, 3)
      const found = change && (await judge(draw, { ...before, settings }, change))
      if (found !== undefined) judged++
      for (const fault of found ?? []) faults.push(`${key} (${change.path.join('.')}): ${fault}`)
    }
    expect(faults).toEqual([])
    expect(judged).toBeGreaterThan(3)
  },
)

/** Returns the faults of the plan; undefined if the candidate is refused. */
async function judge(draw, before, { settings, path }) {
  const file = configurations.write(settings, 'windrose.yaml')
  const after = { ...(await openConfiguration({ file })), settings }
  if (after.compiled === undefined) return undefined
  const isLost = draw.pick([NO_LOSS, draw.pick(LOSSES)])
  const was = stateUnder(before, isLost)
  const is = stateUnder(after, isLost)
  const probe = async (targets) =>
    new Map(targets.map(({ id, address }) => [id, { outcome: isLost(address) ? 'failure' : 'success', reason: '' }]))
  const planOf = (contents) =>
    runPlan(was.present, { file, contents }, { states: was.states }, CLOCK, probe, readSource)
  const plan = await planOf()
  const beside = await planOf(withNewRecord())
  if (!('changed' in plan)) return undefined
  const headline = planHeadline({ ...plan, chains: [] })
  const effect = () => (answersDiffer(before, after) ? 'changes answers' : 'changes no answer')
  // Included files are part of the configuration: their settings are named.
  const keys = path[0] === 'include' ? [] : path.filter((key) => typeof key === 'string')
  const names = ({ settings: lines }) =>
    keys.length === 0 || lines.some((line) => keys.every((key) => line.includes(key)))
  return [
    ...(names(plan) ? [] : [`not named, and ${effect()}`]),
    ...(names(beside) ? [] : [`not named beside a new record, and ${effect()}; listed: ${beside.settings}`]),
    ...(headline === 'No changes.' && answersDiffer(before, after) ? ['"No changes", but answers differ'] : []),
    ...judgeMoves(plan, headline, { ...before, ...was }, { ...after, ...is }),
  ]
}

function withNewRecord() {
  const paths = ['records.zone', 'more.zone'].map((name) => join(configurations.folder, name))
  return new Map(paths.map((path) => [path, Buffer.from(`${readFileSync(path)}harmless TXT hello\n`)]))
}

const NO_LOSS = () => false
const LOSSES = [
  ...SITE_NAMES.map((site) => (address) => siteOfTarget(address) === site),
  (address) => /[13579]$/.test(address),
  (address) => siteOfTarget(address) !== 'sin',
  () => true,
]

const LABELS = ['@', 'www', 'shop', 'lb', 'api', '*.app', 'listed', 'note', '_acme-challenge.www']
const FAR_RESOLVER = '14.1.0.53'
const SUBNETS = ['5.1.1.0/24', '5.1.200.0/24', '5.2.1.0/24', '8.1.1.0/24', '14.1.1.0/24', '2a00:1::/48']

/** Whole responses are compared: records, shares, TTL, scope and rcode. */
function answersDiffer(...sides) {
  return [NO_LOSS, ...LOSSES].some((isLost) => {
    const dryRuns = sides.map((side) => stateUnder(side, isLost).dryRun)
    const differ = (...question) =>
      new Set(dryRuns.map((dryRun) => JSON.stringify(ask(dryRun, ...question, FAR_RESOLVER)))).size > 1
    const differsFor = (label) => SUBNETS.some((client) => differ(label, 'A', client) || differ(label, 'AAAA', client))
    return differ('@', 'DNSKEY', SUBNETS[0]) || LABELS.some(differsFor)
  })
}

const CLIENTS_OF = { 'clients.mmdb': CLIENTS, 'moved.mmdb': MOVED_CLIENTS }

/** Where a plan does not state that it knows too little, its moves are those of the clients. */
function judgeMoves(plan, headline, before, after) {
  // An address shows the site where it is, and a plan counts an alias of our own zone for the site of its pool.
  const leadsOn = [before, after].some(({ settings }) => JSON.stringify(settings.services ?? {}).includes(ZONE))
  // The included database has too many networks to ask for.
  const database = before.settings.geo?.databases?.[0]
  if (leadsOn || !(database in CLIENTS_OF) || plan.checks.some(({ notRun }) => notRun > 0) || plan.knowsMoves === false)
    return []
  const [were, are] = [before, after].map(({ settings }) => settings.zones?.[ZONE]?.steer ?? {})
  const removed = plan.names.flatMap(({ name, change }) => (change === 'removed' ? name : []))
  const isKept = (label) => label in are && !removed.includes(label === '@' ? `${ZONE}.` : `${label}.${ZONE}.`)
  return Object.keys(were).flatMap((label) =>
    (isKept(label) ? ['A', 'AAAA'] : []).flatMap((type) => {
      const planned = plan.moves.find(
        ({ service, serviceAfter, types }) =>
          service === were[label] && serviceAfter === are[label] && types.includes(type),
      )
      const sitesFor = (client) =>
        [before, after].map(({ dryRun }) => sitesOf(ask(dryRun, label, type, client, FAR_RESOLVER)))
      if (
        headline.includes('clients move between') &&
        SUBNETS.some((client) => unnamedMoves(headline, ...sitesFor(client)) > 1e-6)
      ) {
        return [`${label} ${type}: clients move: "${headline}"`]
      }
      const count = (step) => countClients(CLIENTS_OF[database], before.dryRun, after.dryRun, label, type, step)
      if (agrees(planned, count(128), 1e-6)) return []
      const seen = count(1)
      if (agrees(planned, seen, seen.isByClient ? SAMPLED : 1e-6)) return []
      return [`${label} ${type}: ${seen.most} of the clients move, the plan has ${planned?.moved}: "${headline}"`]
    }),
  )
}

/** Four standard deviations of the 256 networks of a country. */
const SAMPLED = 0.125

function agrees(planned, { least, most, before, after }, tolerance) {
  if (planned === undefined) return most < 1e-6 || (tolerance === SAMPLED && least < tolerance)
  const isNear = (shares, seen) =>
    [null, ...SITE_NAMES].every(
      (site) => Math.abs((shares.find((part) => part.site === site)?.share ?? 0) - (seen.get(site) ?? 0)) < tolerance,
    )
  const isInRange = planned.moved > least - tolerance && planned.moved < most + tolerance
  return isInRange && isNear(planned.before, before) && isNear(planned.after, after)
}

/**
 * Asks for every `step`th /24 of the world, weighted by the people of its country. If answers are drawn, or given by client, it is
 * open who moves: `least` counts the shares of each /17, `most` those of each client.
 */
function countClients(clients, was, is, label, type, step) {
  const countries = clients.filter(({ prefix }) => !prefix.includes(':'))
  const peopleIn = (country) => POPULATIONS[country] / countries.filter((row) => row.country === country).length
  const people = countries.reduce((sum, { country }) => sum + peopleIn(country), 0)
  const seen = { least: 0, most: 0, before: new Map(), after: new Map(), isByClient: false }
  for (const { prefix, country } of countries) {
    const weight = (peopleIn(country) / people) * (step / 256)
    for (const half of [0, 128]) {
      const sums = [new Map(), new Map()]
      const kinds = new Set()
      for (let third = half; third < half + 128; third += step) {
        const client = prefix.replace('0.0/16', `${third}.0/24`)
        const shares = [was, is].map((dryRun) => sitesOf(ask(dryRun, label, type, client)))
        kinds.add(shares.map((split) => [...split].sort()).join(' '))
        seen.most += weight * movedBetween(...shares)
        for (const [i, total] of [seen.before, seen.after].entries()) {
          for (const sum of [total, sums[i]]) {
            for (const [site, share] of shares[i]) sum.set(site, (sum.get(site) ?? 0) + weight * share)
          }
        }
      }
      seen.least += movedBetween(...sums)
      seen.isByClient ||= kinds.size > 1
    }
  }
  return seen
}

/** The last line names the clients that lose their address apart from those that move between sites. */
function unnamedMoves(headline, before, after) {
  const lost = Math.max(0, (after.get(null) ?? 0) - (before.get(null) ?? 0))
  return movedBetween(before, after) - (headline.includes('get no address') ? lost : 0)
}

function movedBetween(before, after) {
  return [...before].reduce((sum, [site, share]) => sum + Math.max(0, share - (after.get(site) ?? 0)), 0)
}
