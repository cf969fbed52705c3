import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { utcDayOf } from '@windrose/history'
import { compileFirst, startFeatures, withSavedState } from '@windrose/server'
import { CONFIG, openFixture } from '@windrose/server/testing/server'
import { TestClock } from '../../system/src/testing/test-clock.ts'
import { DamagedState, STATE_LOSSES } from './damaged-state.ts'
import { Lifecycle } from './lifecycle.ts'

const DAY = 86_400_000
let fixture
let server
let clock

beforeEach(async () => {
  clock = new TestClock()
  server = fixture = await openFixture(`${CONFIG}revisions: on\n`, { clock })
})
afterEach(async () => {
  await server.lifecycle.stop()
  await fixture.close()
})

/** Stops the server, damages these files of its state directory, and starts it. */
async function restart(...names: string[]) {
  await server.lifecycle.stop()
  for (const name of names) {
    mkdirSync(dirname(join(fixture.stateDir, name)), { recursive: true })
    writeFileSync(join(fixture.stateDir, name), 'damaged')
  }
  const { log, configFile, self } = fixture
  const options = { host: { ...fixture.host, clock }, log, configFile }
  const compiled = await withSavedState(await compileFirst(options), options)
  server = startFeatures({ ...options, self, compiled, lifecycle: new Lifecycle(clock, true) }).run.server
  server.lifecycle.run()
}

const listProblems = () => server.fleet.problems.all.filter(({ kind }) => kind === 'state_damaged')

test('a damaged file of overrides is a problem that names them, until a start finds nothing damaged', async () => {
  await restart('state.2.json')
  expect(listProblems()).toMatchObject([
    { subject: 'state.json', message: expect.stringMatching(/state\.2\.json is damaged .* lost drains, forced up/) },
  ])
  await server.fleet.save()
  expect(listProblems()).toHaveLength(1)
  await restart()
  expect(listProblems()).toEqual([])
})

test('a start finds the damage of each file and folder', async () => {
  const today = utcDayOf(clock.wallMs())
  const inFolders = {
    history: `history/${today}.jsonl`,
    incidents: 'incidents/a.json',
    availability: `availability/${today}.jsonl.gz`,
  }
  // The control API reads the first, and a rollback the second.
  const names = Object.keys(STATE_LOSSES).filter((name) => !['access.json', 'rollouts'].includes(name))
  await restart(...names.map((name) => inFolders[name] ?? (name === 'state.json' ? 'state.2.json' : name)))
  for (let i = 0; i < 600 && listProblems().length < names.length; i++) await clock.advance(1000)
  expect(new Set(listProblems().map(({ subject }) => subject))).toEqual(new Set(names))
})

test('each state file of a feature has its loss described', () => {
  const sources = ['core', 'sources', 'history', 'monitoring', 'drains', 'changes', 'server']
    .map((name) => `packages/${name}/src`)
    .flatMap((folder) => readdirSync(folder, { recursive: true }).map((name) => join(folder, name)))
    .filter((name) => /^[^.]+\.ts$/.test(name))
  const opened = sources.flatMap((name) =>
    [...readFileSync(name, 'utf8').matchAll(/(?:stateFile\(|openSavedValue\(server, )'(.*?)'/g)].map(
      ([, file]) => file,
    ),
  )
  expect(opened).toContain('notices.json')
  expect(Object.keys(STATE_LOSSES)).toEqual(expect.arrayContaining(opened))
})

test('a problem lasts for a day, and only another file brings it back', async () => {
  const ownClock = new TestClock()
  const { report, problems } = new DamagedState('/state', ownClock)
  for (const name of ['a', 'b']) report(`/state/incidents/${name}.json`, 'invalid')
  await ownClock.advance(DAY - 1)
  expect(problems.current).toMatchObject([{ subject: 'incidents' }])
  await ownClock.advance(1)
  report('/state/incidents/b.json', 'invalid')
  expect(problems.current).toEqual([])
  report('/state/incidents/c.json', 'invalid')
  expect(problems.current).toHaveLength(1)
})
