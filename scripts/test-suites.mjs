// @ts-check
/** Which command runs which test files. test/README.md explains the rule. */
import { execFileSync } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { relative, resolve } from 'node:path'
import { listFiles } from './list-files.mjs'
import { JEST, ROOT } from './run.mjs'

/**
 * Slow test files that are run in the same way.
 * @typedef {object} Group
 * @property {string} name
 * @property {string} files A regular expression for the start of their paths in the workspace.
 * @property {number} cores How much of a core one file keeps busy.
 * @property {number} [filesPerJob] So many short files share one start of jest.
 * @property {boolean} [isSerial] Each file needs the processor at once when it asks for it, so only the background runs beside it.
 * @property {boolean} [isBackground] The files only compute, so they pass however slowly they run. They get a low priority.
 * @property {boolean} [needsRegistry] The files run in the network of the machine.
 */

export const TEST_FILES = listFiles('packages', 'bench/src', 'test').filter((file) => file.endsWith('.test.ts'))

/** The tests of modules, of the rules and of the main job. */
const MODULES = /^(packages\/(?!simulator\/)|bench\/|test\/[^/]+$)/
const IMPORTS_WHOLE_SERVER = /\/testing\/(server|control-api|teams|sick-fleet)(\.ts)?'/
const OF_SERVER = /^packages\/(core|sources|history|monitoring|drains|changes|server)\//

/** The part of MODULES that belongs to the slow suite. */
export const HEAVY_FILES = [
  ...TEST_FILES.filter((file) => OF_SERVER.test(file) && IMPORTS_WHOLE_SERVER.test(read(file))),
  ...readList('test/heavy-files.txt'),
]
/** The files of `npm test`. */
export const QUICK_FILES = TEST_FILES.filter((file) => MODULES.test(file) && !HEAVY_FILES.includes(file))
/** The files of `npm run test:peers`. */
export const SLOW_FILES = TEST_FILES.filter((file) => !QUICK_FILES.includes(file))
/** The slow files that must pass before a change lands. */
export const GATE_FILES = [...HEAVY_FILES, ...readList('test/gate-files.txt')]

/** The tests that run alone. They depend on how quickly other processes respond, or need a whole core to keep up with their own probes. */
const ALONE =
  'browser/dashboard-outage|interop/kept-connections|peers/(company|kubernetes|kubernetes-clients|learn-from-browser|rolling-upgrade|rollout|switchover)|soak/year'
const SIMULATED = 'packages/simulator/|test/predictions/|test/fuzz/(health-promises|trace)\\.'
/** A heavy file that takes as long as dozens of others. Among them it would start late, and leave a core idle at the end. */
const LONG_MODULE = 'packages/monitoring/src/lasting-faults/lasting-faults\\.'

/**
 * The groups of slow files. A file belongs to the first group that matches it. The groups start in this order, so that short files fill the
 * end of a run.
 * @type {readonly Group[]}
 */
export const GROUPS = [
  // It tests that npm installs windrose. It runs what it has installed in a network of its own.
  { name: 'install', files: 'test/peers/install\\.', cores: 1, isSerial: true, needsRegistry: true },
  { name: 'serial', files: `test/(${ALONE})\\.`, cores: 1, isSerial: true },
  { name: 'simulated', files: SIMULATED, cores: 1, isBackground: true },
  { name: 'busy', files: `test/(differential|fuzz|releases|resources)/|${LONG_MODULE}`, cores: 1 },
  { name: 'processes', files: 'test/[^/]+/', cores: 0.65 },
  { name: 'modules', files: '', cores: 1, filesPerJob: 16 },
]

/**
 * @param {string} file One of SLOW_FILES.
 * @returns {Group | undefined}
 */
export function groupOf(file) {
  return GROUPS.find(({ files }) => new RegExp(`^(?:${files})`).test(file))
}

/**
 * Whether a test may run programs from conda-forge or the last release, which node_modules/.cache keeps. The gate has no time to
 * fetch and build them.
 * @param {string} file
 */
export function needsCache(file) {
  return /^test\/(manual|peers)\//.test(file) && !GATE_FILES.includes(file)
}

/**
 * The files of a command that the arguments select. Says so if they also name files of the other command, and ends with 1 if they
 * select nothing here. `npm test` also runs the heavy files that it is given.
 * @param {'npm test' | 'npm run test:peers'} command
 * @param {readonly string[]} args For jest.
 * @returns {Promise<string[]>}
 */
export async function selectFiles(command, args) {
  const isQuick = command === 'npm test'
  const { patterns, files } = await readSelection(args)
  if (patterns.length === 0) return isQuick ? QUICK_FILES : SLOW_FILES

  const own = files.filter((file) => (isQuick ? MODULES.test(file) : SLOW_FILES.includes(file)))
  const left = files.filter((file) => !own.includes(file))
  if (left.length > 0) {
    const other = isQuick ? 'npm run test:peers' : 'npm test'
    console.error(`Not run by this command. Use: ${other} -- ${(left.length > 3 ? patterns : left).join(' ')}`)
  }
  if (own.length > 0) return [...new Set(own)]
  console.error(`No test file of "${command}" matches ${patterns.join(' ')}`)
  process.exit(1)
}

/**
 * The call of jest that runs only these of the files that the arguments select.
 * @param {readonly string[]} files
 * @param {readonly string[]} args
 * @returns {string[]}
 */
export function jestCommand(files, args) {
  // The list of patterns comes last, because it would swallow the paths in the arguments.
  return [...JEST, ...args, `--testPathIgnorePatterns=^(?!${patternOf(files)})${escaped(ROOT)}`]
}

/**
 * A regular expression for the absolute paths of these files.
 * @param {readonly string[]} files Paths in the workspace.
 * @returns {string}
 */
export function patternOf(files) {
  return `^${escaped(ROOT)}(${files.map(escaped).join('|')})$`
}

/**
 * The patterns of paths among the arguments, and the files that they select. Asking jest takes a second or two, so it is not asked
 * about plain files.
 * @param {readonly string[]} args For jest.
 * @returns {Promise<{ patterns: readonly string[], files: string[] }>}
 */
async function readSelection(args) {
  const parsed = args.some((arg) => arg.startsWith('-')) ? await parseAsJest(args) : undefined
  const patterns = parsed === undefined ? args : [...parsed._.map(String), ...(parsed.testPathPatterns ?? [])]
  const files = patterns.map((pattern) => relative(ROOT, resolve(ROOT, pattern)))
  if (files.every((file) => TEST_FILES.includes(file))) return { patterns, files }
  return { patterns, files: listTestFiles(parsed?.findRelatedTests ? ['--findRelatedTests', ...patterns] : patterns) }
}

/**
 * Ends with 2 if jest refuses an option.
 * @param {readonly string[]} args
 */
async function parseAsJest(args) {
  // With what has just been installed.
  const { buildArgv } = await import('jest')
  return buildArgv([...args]).catch(({ message }) => {
    console.error(`${message.trim()}\n\n--help lists the options.`)
    return process.exit(2)
  })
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

/** @param {string} file It has one path on each line, and comments after `#`. */
function readList(file) {
  return read(file).replace(/#.*/g, '').trim().split(/\s+/)
}

/** @param {string} file */
function read(file) {
  return readFileSync(ROOT + file, 'utf8')
}

/** @param {string} text */
function escaped(text) {
  return text.replace(/[$()*+.?[\\\]^{|}]/g, '\\$&')
}
