import { join, resolve } from 'node:path'
import { createInterface } from 'node:readline'
import { readConfiguration } from '@windrose/config'
import {
  askSecret,
  CommandFailure,
  ExitCode,
  print,
  printJson,
  printNote,
  reportProblems,
  surroundings,
} from '@windrose/terminal'
import { formatCount } from '@windrose/text'
import { CERTIFICATE_YEARS, createPrivateAuthority } from '../folder/authority.ts'
import { derive } from '../folder/derived/derive.ts'
import { IGNORE_FILE, ignoreSecrets } from '../folder/ignore-secrets.ts'
import { STEPS_FILE } from '../folder/layout.ts'
import { parentRecords } from '../folder/parent-records.ts'
import { readFolder } from '../folder/read-folder.ts'
import { writeNewFiles } from '../folder/write-new-files.ts'
import { formatNextCommand } from '../steps/step.ts'
import { askQuestions } from './ask-questions.ts'
import { type Design, design, type InitAnswers, refuseLostRecords } from './design.ts'
import { formatSingleFile } from './format-configuration.ts'
import { designClusters, writeClusters } from './init-clusters.ts'
import { configurationFiles, machineFiles } from './machine-files.ts'
import { nextSteps } from './next-steps.ts'

interface InitInput extends Partial<InitAnswers> {
  readonly dir: string
  readonly json?: boolean
  readonly kubernetes?: boolean
  readonly image?: string
}

/** `windrose init`: writes a new installation, and proves it with the code of `windrose check`. */
export async function init({ dir, json = false, kubernetes = false, image, ...flags }: InitInput): Promise<void> {
  if (image !== undefined && !kubernetes) throw new CommandFailure('--image needs --kubernetes', ExitCode.usage)
  const answers = kubernetes ? undefined : await answersOf(flags)
  const designed = answers === undefined ? designClusters(flags, image) : design(answers)
  refuseLostRecords(designed, answers ?? flags)
  const { servers, isTrial, steered, taken } = designed
  const hasMachines = servers.length > 0 && !isTrial && !kubernetes
  const { steps, ...done } = kubernetes
    ? await writeClusters(dir, designed, { image, secret: await secretOf(designed) })
    : await writeChecked(dir, designed)
  const assumptions = [...designed.assumptions, ...(hasMachines ? OF_MACHINES : [])]
  const { replaced = [], added = [], reasons = [], recordWarnings = [] } = taken ?? {}
  const storeWarnings = servers.length > 0 && designed.stores.length === 0 ? WITHOUT_STORE : []
  // Each kind is shortened separately, so that many of one hide none of another.
  const warnings = [recordWarnings, designed.warnings, done.warnings, storeWarnings]
  if (json) {
    const files = done.written.map((path) => join(dir, path))
    return printJson({
      files,
      steered,
      replaced,
      added,
      reasons,
      assumptions,
      warnings: warnings.flat(),
      parentRecords: parentRecords(designed),
    })
  }
  const written = new Set(done.written.map((path) => path.replace(/\/.*/, '/')))
  const show = (title: string, lines: readonly string[]): void => {
    if (lines.length > 0) print(`\n${title}:\n${lines.map((text) => `  ${text}`).join('\n')}`)
  }
  print(`Wrote ${[...written].sort().join(', ')} in ${resolve(dir)}`)
  show('Steered to the nearest healthy site', steered)
  if (taken !== undefined) print(`\nKept ${formatCount(taken.kept.length, 'record')} of the zone file.`)
  show('Replaced', shorten(replaced))
  show('Added, to keep the former addresses', shorten(added))
  show('Because', shorten(reasons))
  show('Assumed', assumptions)
  show('Warnings', warnings.flatMap(shorten))
  const where = resolve(dir) === process.cwd() ? '' : ', in that folder'
  print(hasMachines ? `\n${formatNextCommand(where, true, STEPS_FILE)}` : `\nNext steps${where}:\n\n${steps}`)
}

/** The first lines of a long list, and a count of the rest. */
function shorten(lines: readonly string[]): readonly string[] {
  if (lines.length <= LINES_MAX) return lines
  return [...lines.slice(0, LINES_MAX), `and ${lines.length - LINES_MAX} more, which init lists with --json`]
}

const LINES_MAX = 20

/** Writes all files or none. Returns their paths in `dir`, the warnings of `windrose check`, and the next steps. */
async function writeChecked(dir: string, designed: Design): ReturnType<typeof writeClusters> {
  const isAlone = designed.servers.length === 0
  const steps = nextSteps(designed)
  const files = [
    ...(isAlone
      ? configurationFiles(designed, 'windrose.yaml', formatSingleFile(designed))
      : await machineFiles(designed, resolve(dir), await createPrivateAuthority(new Date()), await secretOf(designed))),
    { path: STEPS_FILE, text: `${steps}\n` },
  ]
  const undo = writeNewFiles(dir, files)
  try {
    const derived = isAlone ? [] : derive(readFolder(dir)).written
    const first = files.find(({ path }) => path.endsWith('windrose.yaml'))!
    const { configuration, problems } = await readConfiguration(join(dir, first.path))
    if (configuration === undefined) {
      reportProblems(problems)
      throw new CommandFailure('nothing written: these answers do not make a valid configuration')
    }
    if (!isAlone) ignoreSecrets(dir)
    return {
      steps,
      written: [...new Set([...files.map(({ path }) => path), ...derived, ...(isAlone ? [] : [IGNORE_FILE])])],
      warnings: problems.map(({ message, hint }) => (hint === undefined ? message : `${message}; ${hint}`)),
    }
  } catch (error) {
    undo()
    throw error
  }
}

async function secretOf({ receiver: { secret } = { entry: {} } }: Design): Promise<string> {
  if (secret === undefined || 'text' in secret) return secret?.text ?? ''
  const password = await askSecret(`Password of ${secret.user} at the mail server: `)
  if (password !== '' && password.length <= 1000) return password
  throw new CommandFailure('nothing written: the mail server needs a password of 1 to 1000 characters', ExitCode.usage)
}

const WITHOUT_STORE = [
  'without a store, the servers share nothing: send each apply, drain and endpoint to every server',
  'each server judges by its own probes, so it takes a broken link for a dead site, and sends its own pages',
  'you cannot add an agent or a store to this folder later, and "windrose check --production" does not pass',
]

const OF_MACHINES = [
  'each server has its address on an interface, unless you gave it as PUBLIC/PRIVATE for NAT',
  `you have no certificate authority, so operator/ has a new one; all certificates are valid for ${CERTIFICATE_YEARS} years`,
]

const NEEDS_CHECK =
  'init needs --check: give a URL with the name that your users ask for, such as https://www.example.com/, or tcp:PORT, or none'

async function answersOf(flags: Partial<InitAnswers>): Promise<InitAnswers> {
  const { zone, site, check } = flags
  if (zone !== undefined && site !== undefined && check !== undefined) return { ...flags, zone, site, check }
  const { stdin, stderr } = surroundings()
  if (!stdin.isTTY) {
    if (zone !== undefined && site !== undefined) throw new CommandFailure(NEEDS_CHECK, ExitCode.usage)
    const example =
      'windrose init --zone gslb.example.com --site fra=192.0.2.10 --site iad=198.51.100.10 --check https://www.example.com/'
    throw new CommandFailure(`without a terminal, init needs --zone, --site and --check: ${example}`, ExitCode.usage)
  }
  const terminal = createInterface({ input: stdin, output: stderr })
  // Unlike `question`, the iterator keeps lines that are pasted ahead, and ends at Ctrl-C and Ctrl-D.
  const lines = terminal[Symbol.asyncIterator]()
  const ask = async (question: string): Promise<string> => {
    terminal.setPrompt(question)
    terminal.prompt()
    const { done, value } = await lines.next()
    if (done) throw new CommandFailure('cancelled, nothing written')
    return value
  }
  try {
    return await askQuestions(flags, { ask, show: printNote })
  } finally {
    terminal.close()
  }
}
