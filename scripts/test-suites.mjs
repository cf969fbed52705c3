// @ts-check
/** Which command runs which test files. test/README.md explains the rule. */
import { execFileSync } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { relative, resolve } from 'node:path'
import { listFiles } from './list-files.mjs'
import { JEST, ROOT } from './run.mjs'

/**
 * Test files that one call of jest runs.
 * @typedef {object} Group
 * @property {string} name
 * @property {'npm test' | 'npm run test:peers'} command
 * @property {string} files A regular expression for the start of their paths in the workspace.
 * @property {boolean} [isSerial] One file at a time: each needs the processor at once when it asks for it.
 * @property {boolean} [isBackground] It runs at a low priority, in the processor time that the serial groups leave.
 * @property {boolean} [needsRegistry] It runs in the network of the machine.
 */

export const TEST_FILES = listFiles('packages', 'bench/src', 'test').filter((file) => file.endsWith('.test.ts'))

/** The tests of modules, of the rules and of the main job. */
const MODULES = 'packages/(?!simulator/)|bench/|test/[^/]+$'
const IMPORTS_WHOLE_SERVER = /\/testing\/(server|control-api|teams)\.ts'/

/** The part of MODULES that belongs to the slow suite. */
export const HEAVY_FILES = [
  ...TEST_FILES.filter((file) => file.startsWith('packages/server/') && IMPORTS_WHOLE_SERVER.test(read(file))),
  ...read('test/heavy-files.txt').trim().split(/\s+/),
]
const HEAVY = HEAVY_FILES.map(escaped).join('|')
/** These tests depend on how quickly other processes respond, or need a whole core to keep up with their own probes. */
const ALONE =
  'browser/dashboard-outage|interop/kept-connections|peers/(company|kubernetes|kubernetes-clients|learn-from-browser|rollout|two-releases)'
/** These tests only compute, so they pass however slowly they run. */
const SIMULATED = 'packages/simulator/|test/predictions/|test/fuzz/(health-promises|trace)\\.'

/** @type {readonly Group[]} */
export const GROUPS = [
  { name: 'quick', command: 'npm test', files: `(?!${HEAVY})(?:${MODULES})` },
  { name: 'simulated', command: 'npm run test:peers', files: SIMULATED, isBackground: true },
  // It tests that npm installs windrose. It runs what it has installed in a network of its own.
  {
    name: 'install',
    command: 'npm run test:peers',
    files: 'test/peers/install\\.',
    isSerial: true,
    needsRegistry: true,
  },
  { name: 'serial', command: 'npm run test:peers', files: `test/(${ALONE})\\.`, isSerial: true },
  {
    name: 'parallel',
    command: 'npm run test:peers',
    files: `(?!${SIMULATED}|test/(peers/install|${ALONE})\\.)(?:${HEAVY}|test/[^/]+/)`,
  },
]

/**
 * Whether a test may run programs from conda-forge or earlier releases, which node_modules/.cache keeps.
 * @param {string} file
 */
export function needsCache(file) {
  return /^test\/(manual|peers)\//.test(file)
}

/**
 * The groups of a command in which the arguments select a file. Says so if they also name files of the other command, and ends
 * with 1 if they select nothing here. `npm test` also runs the heavy files that it is given.
 * @param {Group['command']} command
 * @param {readonly string[]} args For jest.
 * @returns {Promise<(Group & { selected?: string[] })[]>} Each with its selected files, if the arguments name any.
 */
export async function selectGroups(command, args) {
  const { patterns, files } = await readSelection(args)
  if (patterns.length === 0) return GROUPS.filter((group) => group.command === command)

  const candidates = command === 'npm test' ? [{ name: 'modules', command, files: MODULES }, ...GROUPS] : GROUPS
  const groups = candidates.flatMap((group) => {
    const selected = files.filter((file) => candidates.find((one) => holds(one, file)) === group)
    return selected.length === 0 ? [] : { ...group, selected }
  })
  for (const other of groups.filter((group) => group.command !== command)) {
    const left = other.selected
    console.error(
      `Not run by this command. Use: ${other.command} -- ${left.length > 3 ? patterns.join(' ') : left.join(' ')}`,
    )
  }
  const own = groups.filter((group) => group.command === command)
  if (own.length > 0) return own
  console.error(`No test file of "${command}" matches ${patterns.join(' ')}`)
  process.exit(1)
}

/**
 * The call of jest that runs what the arguments select in a group.
 * @param {Group} group
 * @param {readonly string[]} args
 * @returns {string[]}
 */
export function jestCommand({ files, isSerial }, args) {
  // The list of patterns comes last, because it would swallow the paths in the arguments.
  return [
    ...JEST,
    ...args,
    ...(isSerial ? ['--runInBand'] : []),
    `--testPathIgnorePatterns=^${escaped(ROOT)}(?!${files})`,
  ]
}

/**
 * The patterns of paths among the arguments, and the files that they select. Asking jest takes a second or two, so it is not asked
 * about plain files.
 * @param {readonly string[]} args For jest.
 * @returns {Promise<{ patterns: readonly string[], files: string[] }>}
 */
async function readSelection(args) {
  // With what has just been installed.
  const parsed = args.some((arg) => arg.startsWith('-')) ? await (await import('jest')).buildArgv([...args]) : undefined
  const patterns = parsed === undefined ? args : [...parsed._.map(String), ...(parsed.testPathPatterns ?? [])]
  const files = patterns.map((pattern) => relative(ROOT, resolve(ROOT, pattern)))
  if (files.every((file) => TEST_FILES.includes(file))) return { patterns, files }
  return { patterns, files: listTestFiles(parsed?.findRelatedTests ? ['--findRelatedTests', ...patterns] : patterns) }
}

/**
 * @param {readonly string[]} args For jest.
 * @returns {string[]} Paths in the workspace.
 */
function listTestFiles(args) {
  const listed = execFileSync(process.execPath, [...JEST.slice(1), '--listTests', '--json', ...args], {
    cwd: ROOT,
    encoding: 'utf8',
  })
  return JSON.parse(listed).map((/** @type {string} */ file) => relative(ROOT, file))
}

/**
 * @param {Group} group
 * @param {string} file
 */
function holds({ files }, file) {
  return new RegExp(`^(?:${files})`).test(file)
}

/** @param {string} file */
function read(file) {
  return readFileSync(ROOT + file, 'utf8')
}

/** @param {string} text */
function escaped(text) {
  return text.replace(/[$()*+.?[\\\]^{|}]/g, '\\$&')
}
