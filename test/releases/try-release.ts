import { existsSync, readFileSync } from 'node:fs'
import { createProgram } from '../../packages/cli/src/program.ts'
import { ROOT } from '../source-files.ts'
import { WINDROSE } from '../support/processes.ts'
import { Facts, newRecording } from './facts.ts'
import { addListed } from './listed-facts.ts'
import { play } from './play.ts'
import { type Exceptions, fileOf, readPart, type Scene, type Stored, type Tour } from './release.ts'
import { Stage } from './stage.ts'

/** As `--help` prints it, without a process for each verb. */
function help(words: readonly string[]): string {
  const program = createProgram()
  return words
    .reduce((verb, word) => verb.commands.find((command) => command.name() === word)!, program)
    .helpInformation()
}

function matches(fact: string, exception: string): boolean {
  return new RegExp(`^${exception.replace(/[^\w\s*]/g, '\\$&').replaceAll('*', '.*')}$`).test(fact)
}

/** Each scene has a store, a server and commands of its own. More of them at once would starve the other tests. */
const SCENES_AT_ONCE = 2

/** Defines the tests that play the tour of a frozen release on today's program. */
export function tryRelease(release: string): void {
  const tour = readPart<Tour>(release, 'tour')!
  const stored = readPart<Stored>(release, 'stored')!
  const shown = Facts.read(readFileSync(fileOf(release, 'shown'), 'utf8'))
  const hasOffered = existsSync(fileOf(release, 'offered'))
  const offered = hasOffered ? Facts.read(readFileSync(fileOf(release, 'offered'), 'utf8')) : new Facts()
  const exceptions = (readPart<Exceptions>(release, 'exceptions') ?? []).flatMap(({ facts }) => facts)
  const today = newRecording()
  const broken = (subjects?: readonly string[]): string[] =>
    offered.lostIn(today.offered, subjects).filter((fact) => !exceptions.some((exception) => matches(fact, exception)))
  const isOwed = (subject: string): boolean =>
    shown.lostIn(today.shown, [subject]).length + broken([subject]).length > 0
  const failures: string[] = []

  async function playScenes(scenes: Iterable<[string, Scene]>): Promise<void> {
    for (const [scene, { without, steps }] of scenes) {
      const stage = await Stage.open(WINDROSE, tour)
      try {
        await stage.restore(stored, without)
        await play(stage, scene, steps, today, isOwed)
      } catch (error) {
        failures.push(`${scene}: ${(error as Error).message}`)
      } finally {
        await stage.close()
      }
    }
  }

  beforeAll(async () => {
    if (hasOffered) addListed(today.offered, ROOT, help)
    // The loops share one iterator, so each scene is played once.
    const scenes = Object.entries(tour.scenes).values()
    await Promise.all(Array.from({ length: SCENES_AT_ONCE }, () => playScenes(scenes)))
  }, 1_800_000)

  test('windrose starts with the configurations, flags and stored files of the release', () => {
    expect(failures).toEqual([])
  })

  test('windrose shows all that the release stored', () => {
    expect(shown.lostIn(today.shown)).toEqual([])
  })

  if (!hasOffered) return

  test('windrose offers all that the release offered', () => {
    expect(broken()).toEqual([])
  })

  test('every exception for the release is still needed', () => {
    const lost = offered.lostIn(today.offered)
    expect(exceptions.filter((exception) => !lost.some((fact) => matches(fact, exception)))).toEqual([])
  })
}
