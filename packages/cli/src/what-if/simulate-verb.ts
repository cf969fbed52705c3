import { writeFileSync } from 'node:fs'
import { resolve } from 'node:path'
import type { SimulationBody, SimulationRequest, StateChange } from '@windrose/api'
import { CommandFailure, ExitCode, print, printJson, printNote, progress, visible } from '@windrose/terminal'
import { clientOf } from '../client/api-options.ts'
import type { InputOf } from '../verbs/define-verb.ts'
import type { SIMULATE } from '../verbs/inspect.ts'
import { fromConfiguration, fromServer } from './from-configuration.ts'
import { badLinesOf, noteSampled, readQueries, reportBadLines } from './read-queries.ts'
import { formatSimulation } from './simulation-text.ts'

/** `windrose simulate`. Returns the exit code: `refused` if a line of the queries is unreadable. */
export async function simulate(input: InputOf<typeof SIMULATE>): Promise<ExitCode> {
  const client = clientOf(input)
  const log = input.queries === undefined ? undefined : await readQueries(input.queries)
  if (log !== undefined) noteSampled(input.queries!, log)
  const request = { ...requestOf(input), queries: log?.text }
  const { current } = input
  progress('simulating all client networks')
  const simulated =
    current === undefined
      ? await fromServer(
          client,
          request,
          (...sent) => client.call('POST /api/v1/simulate', ...sent),
          'or simulate a file with --current FILE',
        )
      : await fromConfiguration(async () => (await import('./simulate-file.ts')).simulateFromFile(current, request))
  const { demand } = simulated
  const body = demand && log ? { ...simulated, demand: { ...demand, ...badLinesOf(log) } } : simulated
  const code = log === undefined ? ExitCode.done : reportBadLines(input.queries!, badLinesOf(log))
  if (input.svg !== undefined || input.html !== undefined) await writePictures(body, input)
  if (input.json === true) printJson(body)
  else print(formatSimulation(body))
  return code
}

function requestOf({ service, name, type, kill, drain, set, candidate }: InputOf<typeof SIMULATE>): SimulationRequest {
  return {
    type,
    kill,
    drain,
    set: set.map(readChange),
    service,
    name,
    config: candidate && resolve(candidate),
  }
}

function readChange(text: string): StateChange {
  const [, target, state] = /^(.+)=(up|down|drained)$/.exec(text) ?? []
  if (target === undefined || state === undefined) {
    throw new CommandFailure(
      `invalid --set "${text}": expected PATTERN=up, PATTERN=down or PATTERN=drained`,
      ExitCode.usage,
    )
  }
  return { target, state: state as StateChange['state'] }
}

async function writePictures(body: SimulationBody, { html, svg }: InputOf<typeof SIMULATE>): Promise<void> {
  const [service, ...others] = body.services
  if (svg !== undefined) {
    if (service === undefined || others.length > 0) {
      const names = body.services.map((service) => service.service).join(', ')
      throw new CommandFailure(`a picture shows one service: choose one with --service (${names})`, ExitCode.usage)
    }
    const { drawPicture } = await import('./picture/draw-picture.ts')
    write(svg, drawPicture(body, service))
  }
  if (html !== undefined) {
    const { writePage } = await import('./picture/write-page.ts')
    write(html, writePage(body))
  }
}

function write(file: string, text: string): void {
  try {
    writeFileSync(file, visible(text))
  } catch (error) {
    const why = (error as NodeJS.ErrnoException).code ?? String(error)
    throw new CommandFailure(`cannot write ${file} (${why})`, ExitCode.unreachable)
  }
  printNote(`wrote ${file}`)
}
