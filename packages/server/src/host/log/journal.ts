import { fstatSync } from 'node:fs'
import type { LogDestination } from './destination.ts'

/** Whether systemd's journal reads this descriptor: systemd.exec(5), JOURNAL_STREAM. */
export function isJournal(descriptor: number, env: NodeJS.ProcessEnv = process.env): boolean {
  const { dev, ino } = fstatSync(descriptor)
  return env['JOURNAL_STREAM'] === `${dev}:${ino}`
}

/** Puts the priority of sd-daemon(3) before each line, so that `journalctl --priority warning` finds it. The journal removes it. */
export function withPriority(destination: LogDestination): LogDestination {
  return {
    write: (line) => destination.write(`<${PRIORITIES[/^\{"level":"(\w+)"/.exec(line)?.[1] ?? ''] ?? 6}>${line}`),
  }
}

const PRIORITIES: Readonly<Record<string, number>> = { trace: 7, debug: 7, info: 6, warn: 4, error: 3, fatal: 2 }
