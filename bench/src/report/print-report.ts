import { describeMachine } from './describe-machine.ts'
import { printSection } from './print-section.ts'
import type { Section } from './section.ts'

/** Prints a page of results: the command, the machine and the tables. The goals are for the terminal, and are left out. */
export function printReport(title: string, command: string, sections: readonly Section[]): string {
  return [
    `# ${title}\n`,
    `Measured with \`${command}\`. [README.md](README.md) describes the benchmarks.\n`,
    describeMachine(),
    ...sections.map(printSection),
  ].join('\n')
}
