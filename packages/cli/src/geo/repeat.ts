import { spawn } from 'node:child_process'
import { setTimeout as wait } from 'node:timers/promises'
import { CommandFailure, ExitCode, interruptible, printNote } from '@windrose/terminal'
import { readDurationOption } from '../times.ts'
import type { InputOf } from '../verbs/define-verb.ts'
import type { GEO_UPDATE } from '../verbs/manage.ts'

/** `windrose geo update --every DURATION`. */
export function repeatUpdate({ every = '' }: InputOf<typeof GEO_UPDATE>): Promise<void> {
  // Process 1 of a container gets only the signals that it handles.
  return interruptible((signal) => repeatAtInterval(every, runOnce, signal))
}

/**
 * Runs `work` at an interval such as `7d`, until `signal` aborts. A failure is only logged, and tried again within an hour: if
 * this process ended, Kubernetes would take the name server beside it out of service.
 */
export async function repeatAtInterval(
  every: string,
  work: (stopped: AbortSignal) => Promise<void>,
  signal: AbortSignal,
): Promise<void> {
  const milliseconds = readDurationOption('--every', every)
  if (milliseconds < MINUTE_MS) {
    throw new CommandFailure(`--every ${every}: expected a minute or more, such as 7d`, ExitCode.usage)
  }
  while (!signal.aborted) {
    let pause = milliseconds
    try {
      await work(signal)
    } catch (error) {
      if (signal.aborted) break
      pause = Math.min(milliseconds, HOUR_MS)
      printNote(`windrose: ${(error as Error).message}; trying again in ${pause === milliseconds ? every : '1h'}`)
    }
    const until = Date.now() + pause
    // Timers are limited to 24 days.
    while (Date.now() < until && !signal.aborted) {
      await wait(Math.min(until - Date.now(), DAY_MS), undefined, { signal }).catch(() => undefined)
    }
  }
}

/**
 * Runs this command once, without `--every`, in a process of its own. No crash of that process ends this one, a signal stops it
 * in the middle of a long computation, and its memory is free again between updates.
 */
function runOnce(stopped: AbortSignal): Promise<void> {
  const args = process.argv.slice(1).filter((word, i, all) => !/^--every(=|$)/.test(word) && all[i - 1] !== '--every')
  return new Promise((resolve, reject) => {
    spawn(process.execPath, [...process.execArgv, ...args], { stdio: 'inherit', signal: stopped })
      .on('error', reject)
      .on('exit', (code, signal) => {
        if (code === 0) resolve()
        else reject(new Error(`geo update failed (${signal ?? `exit code ${code}`})`))
      })
  })
}

const MINUTE_MS = 60_000
const HOUR_MS = 3_600_000
const DAY_MS = 86_400_000
