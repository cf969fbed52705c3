import { execFileSync } from 'node:child_process'
import { copyFileSync, existsSync, mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { stringify } from 'yaml'
import { buildRelease, programIn, resolveCommit } from '../support/release-build.ts'
import { type Facts, newRecording } from './facts.ts'
import { addListed } from './listed-facts.ts'
import { play } from './play.ts'
import { fileOf, frozenReleases, RELEASES, readPart, type Stored, type Tour } from './release.ts'
import { Stage } from './stage.ts'
import { dumpFiles, dumpStore } from './stored.ts'

const HEADER = '# Recorded by "npm run freeze". Do not edit. All keys and tokens were made for this test.\n'

async function freeze(commit: string): Promise<void> {
  const hash = resolveCommit(commit)
  const name = hash.startsWith(commit) ? commit : hash.slice(0, 8)
  const tree = buildRelease(hash)
  const program = programIn(tree)
  if (!existsSync(fileOf(name, 'tour'))) {
    mkdirSync(join(RELEASES, name), { recursive: true })
    copyFileSync(fileOf(frozenReleases().at(-1)!, 'tour'), fileOf(name, 'tour'))
  }
  const tour = readPart<Tour>(name, 'tour')!
  const stored = await prepare(program, tour)
  const facts = newRecording()
  addListed(facts.offered, tree, (words) =>
    execFileSync(process.execPath, [program, ...words, '--help'], { encoding: 'utf8' }),
  )
  for (const [scene, { without, steps }] of Object.entries(tour.scenes)) {
    const stage = await Stage.open(program, tour)
    try {
      await stage.restore(stored, without)
      await play(stage, scene, steps, facts)
    } finally {
      await stage.close()
    }
  }
  refuseResults(facts.shown, /^(no answer|not logged)$/)
  writeFileSync(fileOf(name, 'stored'), HEADER + stringify(stored, { lineWidth: 0 }))
  for (const part of ['shown', 'offered'] as const) writeFileSync(fileOf(name, part), HEADER + facts[part].format())
  console.log(`froze ${name}: read and commit ${join(RELEASES, name)}`)
}

/** Lets the release make its files and store entries. */
async function prepare(program: string, tour: Tour): Promise<Stored> {
  const stage = await Stage.open(program, tour)
  try {
    const given = dumpFiles(stage.folder)
    const facts = newRecording()
    for (const steps of tour.prepare) {
      await play(stage, 'prepare', steps, facts)
      await stage.stopDaemons()
    }
    refuseResults(facts.shown, /^(exit [^0]|status [^2]|rcode [^0]|no answer$|not logged$)/)
    const names = tour.prepare.flat().flatMap(({ remember = {} }) => Object.keys(remember))
    return {
      at: new Date().toISOString(),
      remembered: Object.fromEntries(names.map((name) => [name, stage.values.get(name)!])),
      files: Object.fromEntries(Object.entries(dumpFiles(stage.folder)).filter(([name]) => !(name in given))),
      store: await dumpStore(stage.redis),
    }
  } finally {
    await stage.close()
  }
}

/** A step that went wrong would freeze less than its author meant. */
function refuseResults(facts: Facts, wrong: RegExp): void {
  const failed = facts.subjects.flatMap((subject) =>
    [...facts.itemsOf(subject).keys()].filter((item) => wrong.test(item)).map((item) => `${subject}: ${item}`),
  )
  if (failed.length > 0) throw new Error(`nothing was frozen; correct these steps of the tour:\n${failed.join('\n')}`)
}

const [commit, ...more] = process.argv.slice(2)
if (commit === undefined || more.length > 0) {
  console.error('usage: npm run freeze -- COMMIT')
  process.exitCode = 2
} else {
  await freeze(commit).catch((error: Error) => {
    console.error(error.message)
    process.exitCode = 1
  })
}
