import { type Configuration, readConfiguration } from '@windrose/config'
import {
  type Database,
  formatLearnt,
  LEARNT_ROWS_MAX,
  Learner,
  type LearningResult,
  locate,
  NETWORKS_MAX,
  openDatabase,
  placeClient,
  VOTES_MIN,
} from '@windrose/geo'
import { isSpecialPurpose } from '@windrose/ip'
import { replaceFileSync, streamLines } from '@windrose/system'
import { CommandFailure, ExitCode, print, printJson, printNote, reportProblems, surroundings } from '@windrose/terminal'
import type { InputOf } from '../verbs/define-verb.ts'
import type { LEARN } from '../verbs/manage.ts'
import { PAGE_SCRIPT } from './page-script.ts'
import { SampleReader } from './read-sample.ts'

/** `windrose learn`. Returns the exit code: `refused` if a line of CSV is unreadable, or if no map was made and the last one stays. */
export async function learn(input: InputOf<typeof LEARN>): Promise<ExitCode> {
  const { files, config, out, dryRun, json } = input
  if (input.script) {
    print(PAGE_SCRIPT)
    return ExitCode.done
  }
  if (files.length === 0) throw new CommandFailure('no file given: name an access log or a CSV file', ExitCode.usage)
  const { configuration, problems } = await readConfiguration(config)
  if (configuration === undefined) {
    reportProblems(problems)
    throw new CommandFailure(`${config} has errors`)
  }
  const file = out ?? configuration.geo.learnt?.file
  if (file === undefined && !dryRun) {
    throw new CommandFailure(
      `no file for the map: add "geo: { learnt: learnt.csv }" to ${config}, or use --out`,
      ExitCode.usage,
    )
  }
  const learner = createLearner(configuration)
  const now = Date.now()
  const { samples, skipped, incomplete } = await readSamples(files, learner, now)
  const lesson = learner.learn()
  const refusal = samples === 0 ? 'no usable sample' : findRefusal(lesson)
  const written = refusal === undefined && !dryRun ? file! : null
  if (written !== null) write(written, formatLearnt(lesson.rows, now))
  const { networks, trial } = lesson
  const groups = new Set(lesson.rows.map(({ group }) => group)).size
  if (json) printJson({ samples, skipped, networks, groups, trial, refusal: refusal ?? null, written })
  else {
    for (const [reason, count] of Object.entries(skipped)) printNote(`skipped ${count}: ${reason}`)
    print(`${samples} samples from ${networks} networks give ${groups} groups`)
    print(
      `validation on ${trial.networks} held-out networks: ${trial.moved} move, mean gain ${trial.gainMs.toFixed(1)} ms`,
    )
    if (written !== null)
      print(`wrote ${written}: copy it to every server and rename it into place; it expires in two weeks`)
  }
  for (const name of incomplete)
    printNote(`the result is incomplete: correct or remove the unreadable lines of ${name}`)
  if (refusal === undefined) return incomplete.length === 0 ? ExitCode.done : ExitCode.refused
  printNote(`no map written: ${refusal}`)
  return ExitCode.refused
}

function findRefusal({ rows, trial }: LearningResult): string | undefined {
  if (rows.length === 0) return `no group has ${VOTES_MIN} networks that measured two sites; collect more samples`
  if (rows.length > LEARNT_ROWS_MAX) return `it would have more than ${LEARNT_ROWS_MAX} rows; use fewer samples`
  return trial.gainMs < 0 ? 'it is slower than routing by distance for the held-out networks' : undefined
}

function createLearner({ sites, geo }: Configuration): Learner {
  const databases = geo.databases.map((file): Database => {
    const database = openDatabase(file)
    if ('problem' in database) throw new CommandFailure(database.problem)
    return database
  })
  if (!databases.some(({ schema }) => schema.fields.asn.length > 0)) {
    printNote(
      'warning: no database knows AS numbers, so only neighbouring networks form groups; add one to geo.databases',
    )
  }
  const placed = sites.flatMap(({ name, latitude, longitude }) =>
    latitude === undefined || longitude === undefined ? [] : [{ name, latitude, longitude }],
  )
  if (placed.length < 2) throw new CommandFailure('fewer than two sites have a location: there is nothing to learn')
  return new Learner(placed, geo.isAlongCables === true, (network) =>
    isSpecialPurpose(network) ? undefined : placeClient(network, locate(databases, network)),
  )
}

/** Gives the learner the samples of the last week. Reports where the first unreadable lines are, without their addresses. */
async function readSamples(
  files: readonly string[],
  learner: Learner,
  now: number,
): Promise<{
  readonly samples: number
  readonly skipped: Readonly<Record<string, number>>
  /** The CSV files with unreadable lines. Access logs do not count: any visitor can send an invalid report. */
  readonly incomplete: readonly string[]
}> {
  const skipped: Record<string, number> = {}
  const skip = (reason: string): number => {
    skipped[reason] = (skipped[reason] ?? 0) + 1
    return skipped[reason]
  }
  let samples = 0
  const incomplete: string[] = []
  for (const file of files) {
    const reader = new SampleReader()
    let number = 0
    let hasBadLine = false
    try {
      for await (const lines of streamLines(file, surroundings())) {
        for (const line of lines) {
          number++
          const read = reader.read(line)
          hasBadLine ||= 'problem' in read
          if ('problem' in read && skip('unreadable lines') <= SHOWN_MAX)
            printNote(`${file}:${number}: ${read.problem}`)
          for (const { time, client, site, ms } of 'problem' in read ? [] : read) {
            const reason = time < now - WEEK_MS ? 'old' : time > now + DAY_MS ? 'future' : learner.add(client, site, ms)
            if (reason === undefined) samples++
            else skip(REASONS[reason])
          }
        }
      }
    } catch (error) {
      throw new CommandFailure(`cannot read ${file}: ${(error as Error).message}`)
    }
    if (hasBadLine && reader.isCsv) incomplete.push(file)
  }
  return { samples, skipped, incomplete }
}

const REASONS = {
  old: 'samples older than a week',
  future: 'samples from the future',
  'unknown site': 'samples of sites that the configuration does not have, or that have no location',
  unplaced: 'samples of clients that are in no geo database; behind a proxy, log the address of the client',
  'too many networks': `samples beyond the first ${NETWORKS_MAX} networks`,
} as const

function write(file: string, text: string): void {
  try {
    replaceFileSync(file, text)
  } catch (error) {
    throw new CommandFailure(`cannot write ${file}: ${(error as Error).message}`)
  }
}

const SHOWN_MAX = 5
const DAY_MS = 86_400_000
const WEEK_MS = 7 * DAY_MS
