// @ts-check
/** Which command runs which test files. The folder decides: test/README.md says what each is for. */
import { execFileSync } from 'node:child_process'
import { relative } from 'node:path'
import { JEST, ROOT } from './run.mjs'

/**
 * Test files that one call of jest runs.
 * @typedef {object} Group
 * @property {'npm test' | 'npm run test:peers'} command
 * @property {string} files A regular expression for the start of their paths in the workspace.
 * @property {boolean} [isSerial] One file at a time: each needs the whole machine.
 * @property {boolean} [needsCache] It runs programs from conda-forge or earlier releases, which node_modules/.cache keeps.
 * @property {boolean} [needsRegistry] It runs in the network of the machine.
 */

/** @type {readonly Group[]} */
export const GROUPS = [
  { command: 'npm test', files: 'packages/(?!simulator/)|bench/|test/scenarios/|test/[^/]+$' },
  {
    command: 'npm run test:peers',
    files:
      'packages/simulator/|test/(browser|chaos|deploy|differential|fuzz|interop|predictions|process|releases|resources|xdp)/',
  },
  { command: 'npm run test:peers', files: 'test/manual/', needsCache: true },
  // It tests that npm installs windrose. It runs what it has installed in a network of its own.
  {
    command: 'npm run test:peers',
    files: 'test/peers/install\\.',
    isSerial: true,
    needsCache: true,
    needsRegistry: true,
  },
  { command: 'npm run test:peers', files: 'test/peers/(?!install\\.)', isSerial: true, needsCache: true },
]

/**
 * The groups of a command in which the arguments select a file. Says so if they also name files of the other command, and ends
 * with 1 if they select nothing here.
 * @param {Group['command']} command
 * @param {readonly string[]} args For jest.
 * @returns {Promise<(Group & { selected?: string[] })[]>} Each with its selected files, if the arguments name any.
 */
export async function selectGroups(command, args) {
  // With what has just been installed.
  const { buildArgv } = await import('jest')
  const { _: named, testPathPatterns = [], findRelatedTests } = await buildArgv([...args])
  const patterns = [...named.map(String), ...testPathPatterns]
  if (patterns.length === 0) return GROUPS.filter((group) => group.command === command)

  const files = listTestFiles(findRelatedTests ? ['--findRelatedTests', ...patterns] : patterns)
  const groups = GROUPS.flatMap((group) => {
    const selected = files.filter((file) => holds(group, file))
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

/** @param {string} text */
function escaped(text) {
  return text.replace(/[$()*+.?[\\\]^{|}]/g, '\\$&')
}
