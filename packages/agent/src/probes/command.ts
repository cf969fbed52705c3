import type { CommandCheck } from '@windrose/health'
import { printableText } from '@windrose/text'
import type { Probing } from './probing.ts'
import { type EndedProgram, runProgram } from './run-program.ts'

/**
 * Runs the program that the check names on this machine. Its exit code reports the state of the target, as for a Nagios plugin.
 */
export function probeCommand({ attempt, address, name, surroundings }: Probing, check: CommandCheck): void {
  const [program, ...args] = check.argv
  attempt.waitingFor = 'the command did not exit'
  runProgram(
    attempt,
    [surroundings.localFiles.pathOf(program), ...args],
    environmentOf(check, address, name),
    (end) => {
      if ('problem' in end) {
        attempt.giveUp(end.problem)
        return
      }
      const reason = reasonOf(end)
      if (end.code === 0) attempt.succeed(reason)
      else if (end.code === 1) attempt.succeed(reason, true)
      else if (end.code === 2) attempt.fail(reason)
      else attempt.giveUp(reason)
    },
  )
}

/** Passes only the environment variables that the check names, because others may hold secrets. */
function environmentOf({ env, port }: CommandCheck, address: string, name: string): NodeJS.ProcessEnv {
  const allowed = env.flatMap((variable) => {
    const value = process.env[variable]
    return value === undefined ? [] : [[variable, value] as const]
  })
  return {
    PATH: DEFAULT_PATH,
    ...Object.fromEntries(allowed),
    WINDROSE_ADDRESS: address,
    WINDROSE_ENDPOINT: name,
    ...(port === undefined ? {} : { WINDROSE_PORT: String(port) }),
  }
}

const DEFAULT_PATH = '/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin'

/** The first line of the output, without Nagios performance data, whose numbers differ each time. */
function reasonOf({ code, signal, stdout }: EndedProgram): string {
  const [line = ''] = stdout.trimStart().split(/\r?\n/)
  const text = printableText(line.split('|')[0]!)
  if (text !== '') return text
  return signal === null ? `exit code ${code}` : `killed by ${signal}`
}
