import { ExitCode } from '@windrose/terminal'
import { run } from './run.ts'

// The reader has closed the pipe, as `head` does: that is no error.
process.stdout.on('error', ({ code }: NodeJS.ErrnoException) =>
  process.exit(code === 'EPIPE' ? ExitCode.done : ExitCode.refused),
)
// A deploy must still end its drain when nobody reads its notes.
process.stderr.on('error', () => undefined)

process.exitCode = await run(process.argv.slice(2), process)
