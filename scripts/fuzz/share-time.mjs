// @ts-check

/**
 * @typedef {{ file: string, kind: string, count: number }} Target
 * @typedef {Target & { seed: number }} Turn One run of a test file.
 * @typedef {Turn & { outcome: 'passed' | 'failed' | 'hung', ms: number }} PlayedTurn
 */

/** The shortest useful turn. A shorter one is mostly the start of jest, so the next one gets more cases. */
const SHORT_TURN_MS = 4000
const GROWTH = 4
/** The distance between the seeds of two turns. Histories and predictions count upwards from their seed, so it is large. */
const SEED_STEP = 10_007

/**
 * Begins turns until the time is up. The next turn always goes to the file that has had the least time, so every file gets one
 * before any gets a second. A file that fails gets no more.
 * @param {readonly Target[]} targets
 * @param {{ seed: number, lanes: number, timeUp: AbortSignal, play: (turn: Turn) => Promise<PlayedTurn> }} options
 * @returns {Promise<PlayedTurn[]>}
 */
export async function shareTime(targets, { seed, lanes, timeUp, play }) {
  // Runs that are too short for all files begin at different ones.
  const first = seed % targets.length
  const queue = [...targets.slice(first), ...targets.slice(0, first)].map((target) => ({ ...target, seed, usedMs: 0 }))
  /** @type {PlayedTurn[]} */
  const played = []
  const runLane = async () => {
    for (let next = queue.shift(); next !== undefined && !timeUp.aborted; next = queue.shift()) {
      const { usedMs, ...turn } = next
      const result = await play(turn)
      played.push(result)
      if (result.outcome !== 'passed') continue
      const count = turn.count * (result.ms < SHORT_TURN_MS ? GROWTH : 1)
      queue.push({ ...turn, count, seed: turn.seed + SEED_STEP, usedMs: usedMs + result.ms })
      queue.sort((a, b) => a.usedMs - b.usedMs)
    }
  }
  await Promise.all(Array.from({ length: lanes }, runLane))
  return played
}

/**
 * What was tried, what was not, and what failed.
 * @param {readonly Target[]} targets
 * @param {readonly PlayedTurn[]} played
 * @returns {string}
 */
export function formatSummary(targets, played) {
  const failed = played.filter(({ outcome }) => outcome !== 'passed')
  const untried = targets.filter(({ file }) => !played.some((turn) => turn.file === file))
  return [
    ...untried.map(({ file }) => `NOT TRIED ${file}`),
    ...failed.map((turn) => {
      const label = turn.outcome === 'hung' ? `HUNG for ${Math.round(turn.ms / 1000)} s:` : 'FAIL'
      return `${label} ${formatReplay(turn)}`
    }),
    `${failed.length} of ${played.length} turns failed. ${targets.length - untried.length} of ${targets.length} files had a turn.`,
    ...(untried.length > 0 ? ['Give more minutes to try the others.'] : []),
  ].join('\n')
}

/** @param {Turn} turn */
export function formatReplay({ file, kind, count, seed }) {
  return `npm run fuzz -- --${kind} ${count} --seed ${seed} ${file}`
}
