import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { exchangeUdp } from '@windrose/dns-client'
import { fetchApi } from '../../bench/src/measure/fetch-api.ts'
import { composeUpdate } from '../../packages/sources/src/testing/update-messages.ts'
import { eventually } from '../support/processes.ts'
import { type Facts, type Recording, typeOf, valuesIn } from './facts.ts'
import type { Step } from './release.ts'
import { addRoutes } from './schema-facts.ts'
import type { Stage } from './stage.ts'

/** The exit code, HTTP status or DNS response code of a step, and its output. */
interface Outcome {
  readonly result: string
  readonly text: string
  readonly cookie?: string
}

const NO_ANSWER: Outcome = { result: 'no answer', text: '' }

/** Requests and commands that may be repeated. */
const READING = /^(GET|status|query|top|history|\w+ list) /

/** Only ends a step that would wait for ever: the machine may be busy. */
const UNTIL_MS = 600_000
/** The time in which a scene waits for facts that only appear after some probes and beats. */
const PATIENCE_MS = 120_000

/**
 * Runs the steps of a scene and adds what they show to `facts`, under subjects that begin with the scene's name. A step that
 * only reads is repeated while `isOwed` says that facts about its subject are missing.
 */
export async function play(
  stage: Stage,
  scene: string,
  steps: readonly Step[],
  facts: Recording,
  isOwed: (subject: string) => boolean = () => false,
): Promise<void> {
  // Read before the start: a server that replaced the stored token must not pass.
  const storedToken = readToken(stage)
  let patienceMs = PATIENCE_MS
  for (const step of steps) {
    const start = step.start ?? step.restart
    if (start !== undefined) {
      if (step.restart !== undefined) await stage.stopDaemons()
      stage.daemons.push(stage.spawn(start))
      continue
    }
    if (step.copy !== undefined) {
      stage.copy(...(step.copy.split(' ') as [string, string]))
      continue
    }
    const subject = subjectOf(scene, step)
    const isReading = step.log !== undefined || READING.test(step.call ?? step.run ?? '')
    for (;;) {
      const startedAt = Date.now()
      const outcome = await settle(stage, step, storedToken)
      for (const [name, pattern] of Object.entries(step.remember ?? {})) {
        stage.values.set(name, new RegExp(pattern).exec(outcome.cookie ?? outcome.text)?.[1] ?? 'nothing')
      }
      record(facts, subject, step, outcome)
      if (!isReading || !isOwed(subject) || patienceMs <= 0) break
      await sleep(500)
      patienceMs -= Date.now() - startedAt
    }
  }
}

function subjectOf(scene: string, { run, call, update, log, port, note }: Step): string {
  const action = run ?? call ?? update ?? `log ${Object.values(log!).join(' ')}`
  const remark = note ?? port
  return `${scene}, ${action}${remark === undefined ? '' : ` (${remark})`}`
}

/** Performs a step until its output matches `until`. */
async function settle(stage: Stage, step: Step, token: string | undefined): Promise<Outcome> {
  const until = new RegExp(step.until ?? '')
  const look = (): Promise<Outcome> => {
    const ended = stage.daemons.find(({ process }) => process.exitCode !== null)
    if (ended !== undefined) throw new Error(`windrose ${ended.process.spawnargs.slice(2).join(' ')}: ${ended.output}`)
    if (step.run !== undefined) return run(stage, step.run)
    if (step.update !== undefined) return update(stage, step.update)
    return step.call === undefined ? Promise.resolve(findLogLine(stage, step.log!)) : call(stage, step, token)
  }
  return eventually(look, ({ text }) => until.test(text), UNTIL_MS)
}

async function run(stage: Stage, line: string): Promise<Outcome> {
  const running = stage.spawn(line)
  let text = ''
  running.process.stdout!.on('data', (chunk: string) => {
    text += chunk
  })
  return { result: `exit ${await running.closed}`, text }
}

async function call(stage: Stage, step: Step, storedToken: string | undefined): Promise<Outcome> {
  const [method, path] = stage.fill(step.call!).split(' ') as [string, string]
  const token = step.token ?? (method === 'GET' ? '' : (storedToken ?? readToken(stage)))
  const headers = new Headers(token ? { authorization: `Bearer ${stage.fill(token)}` } : {})
  for (const [name, value] of Object.entries(step.headers ?? {})) headers.set(name, stage.fill(value))
  if (step.body !== undefined) headers.set('content-type', 'application/json')
  const body = step.body === undefined ? null : stage.fill(JSON.stringify(step.body))
  const url = `http://127.0.0.1:${stage.values.get(step.port ?? 'control')}${path}`
  try {
    // The servers of a tour have several state directories.
    const isPlainRead = method === 'GET' && step.token === undefined && step.headers === undefined
    const response = await (isPlainRead ? fetchApi(url) : fetch(url, { method, headers, body }))
    const [cookie] = response.headers.getSetCookie()
    return { result: `status ${response.status}`, text: await response.text(), ...(cookie && { cookie }) }
  } catch {
    return NO_ANSWER
  }
}

/** nsupdate cannot be used: it would sign with the real time. */
function update(stage: Stage, line: string): Promise<Outcome> {
  const [keyFile, zone, ...change] = line.split(' ') as [string, string, ...string[]]
  const key = readFileSync(join(stage.folder, keyFile), 'utf8')
  const { packet } = composeUpdate(change.join(' ').split(', '), { key, zone: `${zone}.`, timeMs: stage.now() })
  const read = (octets: Buffer): Outcome => ({ result: `rcode ${octets[3]! & 0x0f}`, text: '' })
  const server = { address: '127.0.0.1', port: Number(stage.values.get('dns')) }
  return exchangeUdp(server, { compose: () => packet, read, waitsMs: [30_000, 30_000, 60_000] }).catch(() => NO_ANSWER)
}

/** The first line of any daemon that has these fields. Each value is a regular expression for the whole field. */
function findLogLine({ daemons }: Stage, wanted: Readonly<Record<string, string>>): Outcome {
  const line = daemons
    .flatMap(({ output }) => output.split('\n'))
    .find((candidate) => {
      const fields = readJson(candidate) as Record<string, unknown> | undefined
      return Object.entries(wanted).every(([name, value]) => new RegExp(`^(${value})$`).test(`${fields?.[name]}`))
    })
  return { result: line === undefined ? 'not logged' : 'logged', text: line ?? '' }
}

function record({ shown, offered }: Recording, subject: string, step: Step, outcome: Outcome): void {
  const { call = '', keep = {}, count = [], unsteady = [], omit = [] } = step
  shown.add(subject, outcome.result)
  if (call === 'GET /metrics') addMetrics(offered, subject, outcome.text)
  else if (call.endsWith('/openapi.json')) addRoutes(offered, JSON.parse(outcome.text))
  else {
    for (const [path, value] of valuesIn(readJson(outcome.text))) {
      if (omit.includes(path)) continue
      if (unsteady.some((field) => path.startsWith(`${field}.`) || path.startsWith(`${field}[`))) continue
      // A field that is null in one run may have a value in the next.
      offered.add(subject, path, ...(value === null || unsteady.includes(path) ? [] : [typeOf(value)]))
      if (count.includes(path)) shown.add(subject, path, `${(value as unknown[]).length} items`)
      const fields = keep[path]
      if (fields === undefined) continue
      const kept = fields.length === 0 ? [value] : fields.map((field) => (value as Record<string, unknown>)[field])
      shown.add(subject, `${path} = ${kept.map((element) => JSON.stringify(element ?? null)).join(' ')}`)
    }
  }
}

function addMetrics(facts: Facts, subject: string, text: string): void {
  for (const [, name, type] of text.matchAll(/^# TYPE (\w+) (\w+)/gm)) facts.add(subject, name!, type!)
  for (const [, name, labels] of text.matchAll(/^(\w+)\{(.*)\} /gm)) {
    for (const [, label] of labels!.matchAll(/(\w+)="(?:[^"\\]|\\.)*"/g)) facts.add(subject, name!, `label ${label}`)
  }
}

function readToken({ folder }: Stage): string | undefined {
  const file = join(folder, 'state/token')
  return existsSync(file) ? readFileSync(file, 'utf8').trim() : undefined
}

function readJson(text: string): unknown {
  try {
    return JSON.parse(text)
  } catch {
    return undefined
  }
}
