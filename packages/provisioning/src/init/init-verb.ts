import { join, resolve } from 'node:path'
import { createInterface } from 'node:readline'
import { readConfiguration } from '@windrose/config'
import { CommandFailure, ExitCode, print, printJson, printNote, reportProblems, surroundings } from '@windrose/terminal'
import { CERTIFICATE_YEARS, createPrivateAuthority } from '../folder/authority.ts'
import { STEPS_FILE } from '../folder/layout.ts'
import { parentRecords } from '../folder/parent-records.ts'
import { writeNewFiles } from '../folder/write-new-files.ts'
import { askQuestions } from './ask-questions.ts'
import { design, type InitAnswers } from './design.ts'
import { configurationFiles, machineFiles } from './machine-files.ts'
import { nextSteps } from './next-steps.ts'
import { printSingleFile } from './print-configuration.ts'

interface InitInput extends Partial<InitAnswers> {
  readonly dir: string
  readonly json?: boolean
}

/** `windrose init`: writes a new installation, and proves it with the code of `windrose check`. */
export async function init({ dir, json = false, ...flags }: InitInput): Promise<void> {
  const designed = design(await answersOf(flags))
  const { servers, isTrial } = designed
  const steps = nextSteps(designed)
  const files = [
    ...(servers.length === 0
      ? configurationFiles(designed, 'windrose.yaml', printSingleFile(designed))
      : await machineFiles(designed, resolve(dir), await createPrivateAuthority(new Date()))),
    { path: STEPS_FILE, text: `${steps}\n` },
  ]
  const undo = writeNewFiles(dir, files)
  const first = files.find(({ path }) => path.endsWith('windrose.yaml'))!
  const { configuration, problems } = await readConfiguration(join(dir, first.path))
  if (configuration === undefined) {
    undo()
    reportProblems(problems)
    throw new CommandFailure('nothing written: these answers do not make a valid configuration')
  }
  const assumptions = [...designed.assumptions, ...(servers.length === 0 || isTrial ? [] : OF_MACHINES)]
  const warnings = problems.map(({ message, hint }) => (hint === undefined ? message : `${message}; ${hint}`))
  if (servers.length > 0 && designed.stores.length === 0) warnings.push(...WITHOUT_STORE)
  if (json) {
    const paths = files.map(({ path }) => join(dir, path))
    return printJson({ files: paths, assumptions, warnings, parentRecords: parentRecords(designed) })
  }
  const written = new Set(files.map(({ path }) => path.replace(/\/.*/, '/')))
  print(`Wrote ${[...written].sort().join(', ')} in ${resolve(dir)}`)
  print(`\nAssumed:\n${assumptions.map((text) => `  ${text}`).join('\n')}`)
  if (warnings.length > 0) print(`\nWarnings:\n${warnings.map((text) => `  ${text}`).join('\n')}`)
  print(`\nNext steps${resolve(dir) === process.cwd() ? '' : ', in that folder'}:\n\n${steps}`)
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

async function answersOf(flags: Partial<InitAnswers>): Promise<InitAnswers> {
  const { zone, site } = flags
  if (zone !== undefined && site !== undefined) return { ...flags, zone, site }
  const { stdin, stderr } = surroundings()
  if (!stdin.isTTY) {
    const example = 'windrose init --zone gslb.example.com --site fra=192.0.2.10 --site iad=198.51.100.10'
    throw new CommandFailure(`without a terminal, init needs --zone and --site: ${example}`, ExitCode.usage)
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
