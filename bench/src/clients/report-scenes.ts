import { mean } from '../measure/statistics.ts'
import type { Goal, Section } from '../report/section.ts'
import { CLIENTS, type Client, type Outcome, type Played, type Request } from './outcome.ts'
import { INSTALL_S, KEEPS_ADDRESS, SCENES, type Scene, WATCH_S } from './scenes.ts'

export function reportScenes(played: readonly Played[], versions: string): Section {
  const outcomes = played.flatMap((run) => run.outcomes)
  const of = (scene: Scene): readonly Outcome[] => outcomes.filter((outcome) => outcome.scene === scene)
  const byVersion = (scene: Scene): readonly (readonly Outcome[])[] =>
    [true, false].map((hasHttp2) => of(scene).filter((outcome) => outcome.hasHttp2 === hasHttp2))
  const rows = SCENES.map((scene) => [
    scene.title,
    ...CLIENTS.map((client) =>
      byVersion(scene)
        .map((trials) => formatCell(trials, client))
        .join(' / '),
    ),
  ])
  const relayed = outcomes.filter(({ scene }) => scene.recipe !== undefined && scene.event === 'crash')
  const lost = relayed.flatMap((outcome) => CLIENTS.map((client) => secondsLost(outcome, client)))
  const before = outcomes.flatMap(({ scene, at, requests }) =>
    scene.minAnswers ? requests.filter(({ beganAt }) => beganAt < at) : [],
  )
  const busyShare = Math.max(...played.map((run) => run.busyShare))
  return {
    title: 'Seconds lost',
    text: `Each cell has the seconds with HTTP/2 and with HTTP/1.1 at the proxy. "all" means that the client still failed after ${WATCH_S} s.
Without a recipe, the proxy is nginx. A deploy takes the application away for ${INSTALL_S} s, and has no \`linger\` unless it is the how-to's.
Where there is a \`linger\`, it is the default.
When the application died behind a recipe, the clients lost ${mean(lost).toFixed(1)} s on average, and ${Math.round(Math.max(...lost))} s at most.
With \`min_answers: 2\`, ${Math.round(100 * mean(before.map(({ site }) => Number(site === 'iad'))))} % of the requests went to the second site before any fault.
The programs were ${versions}. The machine was ${Math.round(100 * busyShare)} % busy.`,
    columns: ['', ...CLIENTS],
    rows,
    goals: SCENES.flatMap((scene) => listGoals(scene, of(scene))),
    flaw: busyShare > 0.9 ? 'the machine had no idle time: use an idle one' : outcomes.map(findGap).find(Boolean),
  }
}

/** The time of the requests that began after the event and failed. */
function secondsLost(outcome: Outcome, client: Client): number {
  return sumSeconds(watched(outcome, client).filter(({ site }) => site === undefined))
}

function formatCell(trials: readonly Outcome[], client: Client): string {
  if (trials.some((trial) => watched(trial, client).at(-1)?.site === undefined)) return 'all'
  return mean(
    trials.map((trial) => (trial.scene === KEEPS_ADDRESS ? secondsKept : secondsLost)(trial, client)),
  ).toFixed(0)
}

/** From the client's first request until the end of its last one at the drained site. */
function secondsKept({ requests }: Outcome, client: Client): number {
  const there = requests.filter((request) => request.client === client && request.site === 'fra')
  return ((there.at(-1)?.endedAt ?? Number.NaN) - (there[0]?.beganAt ?? Number.NaN)) / 1000
}

function listGoals({ title, goal }: Scene, trials: readonly Outcome[]): readonly Goal[] {
  if (goal === undefined) return []
  const lost = CLIENTS.map((client) => trials.map((trial) => secondsLost(trial, client)))
  const worst = { what: `${title}: the worst trial`, value: Math.max(...lost.flat()), max: goal.worst, unit: ' s' }
  if (goal.mean === undefined) return [worst]
  return [
    { what: `${title}: the worst client's mean`, value: Math.max(...lost.map(mean)), max: goal.mean, unit: ' s' },
    worst,
  ]
}

/** A client that did not run, or was not at the first site when the event came, would seem to lose nothing. */
function findGap(outcome: Outcome): string | undefined {
  const { scene, at, requests } = outcome
  for (const client of CLIENTS) {
    // The event may cut off a request that began just before it.
    const last = requests.findLast((request) => request.client === client && request.endedAt <= at)
    const wasThere = scene.minAnswers ? last?.site !== undefined : last?.site === 'fra'
    const seconds = sumSeconds(watched(outcome, client))
    if (wasThere && seconds >= 0.95 * WATCH_S) continue
    const gap = wasThere ? `for ${Math.round(WATCH_S - seconds)} s` : 'the first site before the event'
    return `${client} did not ask ${gap} in the scene "${scene.title}": use an idle machine`
  }
  return undefined
}

function watched({ at, requests }: Outcome, client: Client): readonly Request[] {
  return requests.filter(
    (request) => request.client === client && request.beganAt >= at && request.beganAt < at + 1000 * WATCH_S,
  )
}

function sumSeconds(requests: readonly Request[]): number {
  return requests.reduce((sum, { beganAt, endedAt }) => sum + (endedAt - beganAt) / 1000, 0)
}
