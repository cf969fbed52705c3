import type { Command } from 'commander'
import { pathOf } from '../help/arrange-help.ts'
import { allowProgress, endProgress, progress } from './progress.ts'

/** Gives every verb a line of progress, unless it prints JSON, asks questions, or runs until it is stopped. */
export function showProgress(program: Command): void {
  program
    .hook('preAction', (_, command) => {
      const verb = pathOf(command).join(' ')
      const { json, follow, every } = command.opts()
      if (json || follow || every || WITHOUT_PROGRESS.has(verb)) return
      allowProgress()
      progress(`running windrose ${verb}`)
    })
    .hook('postAction', endProgress)
}

const WITHOUT_PROGRESS: ReadonlySet<string> = new Set(['serve', 'agent', 'demo', 'init'])
