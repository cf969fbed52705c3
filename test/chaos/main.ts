import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as pause } from 'node:timers/promises'
import { parseArgs } from 'node:util'
import { formatGoals, formatSection } from '../../bench/src/report/format-section.ts'
import type { Section } from '../../bench/src/report/section.ts'
import { BLIND_FAULTS } from './blind-faults.ts'
import { BURNT, DRAINED, FAULTS, type Fault } from './faults.ts'
import { model, modelAside } from './model.ts'
import { describeTrial, goalsOf, sectionOf, sightSectionOf } from './report.ts'
import { timing } from './timing.ts'
import { type Played, play, type Trial } from './trial.ts'
import type { WorldKind } from './world.ts'

const USAGE = `Usage: npm run chaos [-- OPTIONS]

Burns and breaks data centres made of real programs, repairs them, and counts what clients are answered and which
notices are sent. Ends with 1 where a bound is broken.

  --losses COUNT     how many sites burn (100)
  --only TEXT        only trials whose description has this, such as "paused" or "2 sites"; "timing" and "model" are
                     trials, too. May be repeated
  --histories COUNT  how many model histories with overlapping faults are played (300)
  --worlds COUNT     how many are played at a time (10)
  --short            one world, half a minute
`
const { values } = parseArgs({
  options: {
    losses: { type: 'string', default: '100' },
    only: { type: 'string', multiple: true, default: [''] },
    worlds: { type: 'string', default: '10' },
    histories: { type: 'string', default: '300' },
    short: { type: 'boolean', default: false },
    help: { type: 'boolean', default: false },
    // Used by modelAside.
    aside: { type: 'boolean', default: false },
    // Used by scripts/chaos.mjs if network namespaces are not allowed.
    loopback: { type: 'boolean', default: false },
  },
})
if (values.help) {
  console.log(USAGE)
  process.exit()
}
if (values.aside) {
  const section = await model(Number(values.histories))
  await new Promise((sent) => process.send!(section, sent))
  process.exit()
}

/** Two and three sites, with none to three stores, with and without agents. */
const KINDS: readonly WorldKind[] = [2, 3].flatMap((sites) =>
  Array.from({ length: sites + 1 }, (_, stores) => stores).flatMap((stores) =>
    (stores === 0 ? [false] : [false, true]).map((agents) => ({ sites, stores, agents })),
  ),
)

/** Each site has the fault once. A site that fails again within minutes would be flapping, and answered last. */
function trialOf(kind: WorldKind, fault: Fault, first = 0): Trial {
  return { kind, steps: Array.from({ length: kind.sites }, (_, i) => ({ fault, site: (first + i) % kind.sites })) }
}

function isChosen(description: string): boolean {
  return values.only.some((text) => description.includes(text))
}

function isWanted(trial: Trial): boolean {
  return isChosen(describeTrial(trial))
}

function losses(count: number): Trial[] {
  const kinds = KINDS.filter((kind) => isWanted(trialOf(kind, BURNT)))
  const trials: Trial[] = []
  for (let i = 0, left = count; left > 0 && kinds.length > 0; i++) {
    const { kind, steps } = trialOf(kinds[i % kinds.length]!, BURNT, Math.floor(i / kinds.length))
    trials.push({ kind, steps: steps.slice(0, left) })
    left -= steps.length
  }
  return trials
}

/** Without its own network, only those faults can be played that drop no packets. */
function blindTrials(): Trial[] {
  const faults = BLIND_FAULTS.filter(({ drops, always }) => !values.loopback || (drops ?? always) === undefined)
  return faults.flatMap((fault) =>
    [3, 2].map((sites) => ({
      kind: { sites, stores: sites, agents: sites === 2, tokens: fault.figure === 'unconfirmed' },
      steps: [{ fault, site: 0 }],
    })),
  )
}

const SHORT: Trial = {
  kind: { sites: 3, stores: 2, agents: false },
  steps: [
    { fault: BURNT, site: 0 },
    { fault: DRAINED, site: 1 },
  ],
}

const folder = mkdtempSync(join(tmpdir(), 'windrose-chaos-'))
/** Without its own network, no packets can be dropped. */
const faults = FAULTS.filter(({ begin }) => !values.loopback || begin !== undefined)
const trials = values.short
  ? [SHORT]
  : [
      ...losses(Number(values.losses)),
      ...faults.map((fault) => trialOf({ sites: 3, stores: 3, agents: false }, fault)),
      ...faults.map((fault) => trialOf({ sites: 2, stores: 2, agents: true }, fault)),
      ...blindTrials(),
    ].filter(isWanted)
const STAGGER_MS = 5000
const sections: Section[] = []
const played: Played[] = []

async function playAll(slot: number): Promise<void> {
  // Starting programs costs far more processor time than running them.
  await pause(slot * STAGGER_MS)
  for (let trial = trials.shift(); trial !== undefined; trial = trials.shift()) {
    const result = await play(trial, slot, join(folder, `${played.length}-${slot}`), !values.loopback)
    played.push(result)
    const isFine = result.problem === undefined && goalsOf([result]).every(({ value, max }) => value <= max)
    console.error(
      `${isFine ? 'ok    ' : 'FAILED'} ${describeTrial(trial)}${result.problem ? `: ${result.problem}` : ''}`,
    )
    if (isFine) {
      rmSync(result.folder, { recursive: true })
    } else {
      process.exitCode = 1
      console.error(readFileSync(join(result.folder, 'history.txt'), 'utf8'))
      console.error(`       output of all programs: ${result.folder}`)
    }
  }
}

// Runs alone, because these times are short.
if (!values.short && isChosen('timing')) sections.push(await timing(100, 0, join(folder, 'timing')))
const modelled = !values.short && isChosen('model') ? modelAside(Number(values.histories)) : undefined
await Promise.all(Array.from({ length: Math.min(Number(values.worlds), trials.length) }, (_, slot) => playAll(slot)))
sections.push(sectionOf(played), sightSectionOf(played))
if (modelled !== undefined) sections.push(await modelled)
const goals = sections.flatMap((section) => section.goals)
console.log(`${formatGoals(goals)}\n${sections.map(formatSection).join('\n')}`)
if (goals.some(({ value, max }) => value > max)) process.exitCode = 1
if (process.exitCode !== 1) rmSync(folder, { recursive: true })
process.exit()
