import { cpSync, existsSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { PassThrough } from 'node:stream'
import { packBareRevision } from '@windrose/config'
import { CommandFailure, withSurroundings } from '@windrose/terminal'
import { parseSettings } from '../folder/edits/edits.ts'
import { hashOctets } from '../folder/file-content.ts'
import { readMachineFolder, Unit } from '../folder/machine-folder.ts'
import { machineOf } from '../folder/member.ts'
import { readFolder } from '../folder/read-folder.ts'
import { readKeysIn } from '../folder/removed-keys.ts'
import { init } from '../init/init-verb.ts'
import { addMachine } from '../members/add-verb.ts'
import { loadFiles } from '../remote/transfer.ts'
import { makePlan } from '../sync/plan.ts'
import { surveyFleet } from '../sync/survey.ts'

/* The folder `etc` stands for the machines: it has a copy of the folder of each one that is set up. The lab tests the scripts. */

export const ANSWERS = {
  zone: 'gslb.example',
  site: ['fra=192.0.2.10', 'iad=198.51.100.10'],
  servers: ['fra=192.0.2.53,iad=198.51.100.53'],
  agent: ['sin'],
  check: 'https://www.gslb.example/',
}
export const ALL = ['ns1', 'ns2', 'agent-sin']
export const OFFER = { version: '2', installed: '1', effect: 'upgrade' }
export const STATUS = {
  ready: true,
  version: '1',
  commit: 'a',
  zones: [{ apex: 'gslb.example.' }],
  agents: ['sin', 'syd'].map((vantage) => ({ vantage })),
}
const base = mkdtempSync(join(tmpdir(), 'windrose-sync-'))
export const [made, dir, etc, other] = ['made', 'dir', 'etc', 'other'].map((name) => join(base, name))
export const copy = (from, to) => cpSync(from, to, { recursive: true })
export const erase = (path) => rmSync(path, { recursive: true, force: true })
export const quietly = (verb, input = {}) =>
  withSurroundings({ stdout: new PassThrough().resume() }, async () => verb({ dir, ...input }))
export const addServer = (input = {}) => quietly(addMachine, { server: ['sin=203.0.113.53'], ...input })

beforeAll(() => quietly(init, { ...ANSWERS, dir: made }))
beforeEach(() => {
  for (const folder of [dir, etc, other]) {
    erase(folder)
    copy(made, folder)
  }
})
afterAll(() => erase(base))

export function sightOf(name) {
  const folder = join(etc, name)
  if (!existsSync(folder))
    return {
      files: new Map(),
      hashes: new Map(),
      tokenMemory: {},
      program: '1 (a)',
      addresses: ['192.0.2.53', '198.51.100.53', '203.0.113.53'],
    }
  const isServer = name.startsWith('ns')
  const files = loadFiles(readMachineFolder(folder).files)
  return {
    shell: { read: async () => JSON.stringify(packBareRevision(join(etc, 'gslb/gslb.yaml'))) },
    identity: name,
    files,
    hashes: new Map([...files].map(([path, { content }]) => [path, hashOctets(content)])),
    tokenMemory: {},
    settings: isServer ? parseSettings(join(folder, 'windrose/windrose.yaml')) : {},
    keys: readKeysIn(folder),
    addresses: ['192.0.2.53', '198.51.100.53', '203.0.113.53'],
    program: '1 (a)',
    activeUnits: Object.values(Unit),
    enabledUnits: Object.values(Unit),
    status: isServer ? STATUS : undefined,
  }
}

/** `states` has changes to what is seen of a machine, or null if it cannot be reached. */
export async function plan({ states = {}, offer = undefined, zone = {}, ...permits } = {}) {
  const contacted = []
  const survey = await surveyFleet(readFolder(dir), async ([name]) => {
    contacted.push(name)
    if (states[name] === null) throw new CommandFailure('no route', 3)
    return { state: { ...sightOf(name), ...states[name] }, offer }
  })
  const made = await makePlan(survey, permits, async () => [
    { apex: 'gslb.example', inParent: [], anywhere: [], ttl: 60, ...zone },
  ])
  const tasks = made.steps.flatMap(({ task }) => (task ? `${task.kind} ${task.machines.map(machineOf)}` : []))
  const { obstacles, notes } = made.findings
  return {
    ...made,
    contacted,
    tasks,
    errors: obstacles.map(({ message }) => message).join('\n'),
    notes: notes.join('\n'),
  }
}
