import { appendFileSync, writeFileSync } from 'node:fs'
import { setTimeout as sleep } from 'node:timers/promises'
import type { OverrideBody, OverridesBody } from '@windrose/api'
import {
  CommandFailure,
  ExitCode,
  interruptible,
  print,
  printJson,
  printNote,
  progress,
  userName,
  visible,
} from '@windrose/terminal'
import { clientOf } from '../client/api-options.ts'
import type { ControlClient } from '../client/control-client.ts'
import { requireField } from '../client/request-failures.ts'
import { formatTimeHere, readDurationOption } from '../times.ts'
import type { DRILL } from '../verbs/change.ts'
import type { InputOf } from '../verbs/define-verb.ts'
import { beginReport, type DrillReport, observeDrill } from './drill-report.ts'
import { formatDrillMarkdown } from './report-markdown.ts'

/** `windrose drill`: starts a drill, follows it to its end, and reports. The servers end it; this only watches. */
export async function drill(input: InputOf<typeof DRILL>): Promise<ExitCode> {
  const client = clientOf(input)
  const { site, reason, author = userName(), dryRun = false, report: file } = input
  readDurationOption('--for', input.for)
  // A wrong path must show before the drill, not after it.
  if (file !== undefined) write(appendFileSync, file, '')
  return interruptible(async (signal) => {
    progress('predicting the drill')
    const request = { site, for: input.for, reason, author, dryRun }
    const made = await client
      .call('POST /api/v1/drills', request, { signal, timeoutMs: PREDICTION_TIMEOUT_MS })
      .catch((error: unknown) => {
        throw signal.aborted ? new CommandFailure(CANCELLED) : error
      })
    for (const warning of made.warnings) printNote(`warning: ${warning}`)
    for (const refusal of made.refusals) printNote(`refused: ${refusal}`)
    const begun = beginReport(site, made)
    const { report, lacking } =
      made.override === null ? { report: begun } : await follow(client, begun, made.override, signal)
    if (input.json === true) printJson(report)
    else print(formatDrillMarkdown(report))
    if (file !== undefined) write(writeFileSync, file, `${visible(formatDrillMarkdown(report))}\n`)
    if (report.outcome === 'completed' && lacking !== undefined) refuseLacking(lacking)
    return report.outcome === 'completed' || report.outcome === 'possible' ? ExitCode.done : ExitCode.refused
  })
}

/** The servers that lack a drain. */
type Lacking = OverridesBody['unconfirmed'][number]

function refuseLacking({ missing, running }: Lacking): void {
  if (requireField(running, `whether ${missing.join(', ')} ran without the drain`).length > 0)
    throw new CommandFailure(`the drill is incomplete: its drain has not reached the running ${running.join(', ')}`)
}

/** The server drops a request whose connection has closed, but it may have finished just before. */
const CANCELLED = 'cancelled during the prediction; "windrose override list" shows whether the drill had begun'

async function follow(
  client: ControlClient,
  begun: DrillReport,
  { id, expiresAt }: OverrideBody,
  stop: AbortSignal,
): Promise<{ readonly report: DrillReport; readonly lacking?: Lacking | undefined }> {
  const until = formatTimeHere(expiresAt!)
  printNote(`${begun.site} is drained until ${until}; end the drill with Ctrl-C or: windrose override clear ${id}`)
  let report = begun
  let lacking: Lacking | undefined
  let answeredAt = performance.now()
  while (report.end === null) {
    progress(`following the drill of ${begun.site}`)
    try {
      report = observeDrill(report, await client.call('GET /api/v1/drills/{id}', { id }, { ignoresCtrlC: true }))
      if (report.end !== null) break
      if (report.servers.missing.length === 0) lacking = undefined
      else {
        const { unconfirmed } = await client.call('GET /api/v1/overrides', {}, { ignoresCtrlC: true })
        // The drill may have expired since the last request.
        lacking = unconfirmed.find((change) => change.id === id) ?? lacking
      }
      if (stop.aborted)
        await client.call('DELETE /api/v1/overrides/{target}', { target: id, by: userName() }, { ignoresCtrlC: true })
      answeredAt = performance.now()
    } catch (error) {
      if (!(error instanceof CommandFailure)) throw error
      // The server may be restarting, and the drill goes on without it.
      if (stop.aborted || performance.now() - answeredAt > SILENCE_MS) {
        const advice = `the drill ends by itself, at ${until} at the latest; to end it now, run on any server: windrose override clear ${id}`
        throw new CommandFailure(`${error.message}; ${advice}`, error.code)
      }
    }
    await sleep(POLL_MS, undefined, { signal: stop }).catch(() => undefined)
  }
  return { report, lacking }
}

function write(how: (file: string, text: string) => void, file: string, text: string): void {
  try {
    how(file, text)
  } catch (error) {
    const why = (error as NodeJS.ErrnoException).code ?? String(error)
    throw new CommandFailure(`cannot write ${file} (${why})`, ExitCode.unreachable)
  }
}

const POLL_MS = 1000
const SILENCE_MS = 60_000
/** The server goes through all client networks, in a thread that yields to answering. */
const PREDICTION_TIMEOUT_MS = 300_000
