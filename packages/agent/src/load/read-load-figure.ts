import type { LoadField, LoadFigure, ProbeResult } from '@windrose/health'
import { isCumulative, sumSamples } from './metric-samples.ts'

/** A successful response, as far as it was read. */
interface LoadAnswer {
  /** Returns a header. The name must be in lower case. */
  readonly header: (name: string) => string | undefined
  readonly body: Buffer
  /** Whether the body may be longer than what was read. */
  readonly isCut: boolean
}

/** Reads the load that a response reports. */
export function readLoadFigure(field: LoadField, answer: LoadAnswer): LoadFigure {
  switch (field.in) {
    case 'header': {
      const text = answer.header(field.name.toLowerCase())
      if (text === undefined) return { problem: `there is no header ${field.name}` }
      return toFigure(`the header ${field.name}`, text)
    }
    case 'json':
      return readJson(field.pointer, answer)
    case 'metric':
      return readMetric(field, answer)
    default:
      // A newer server may request a field that this agent cannot read.
      return { problem: `this agent's version cannot read a load in "${(field as { in: string }).in}"` }
  }
}

function readJson(pointer: string, { body, isCut }: LoadAnswer): LoadFigure {
  let value: unknown
  try {
    value = JSON.parse(body.toString('utf8'))
  } catch {
    return { problem: isCut ? cutAt(body) : 'the body is not JSON' }
  }
  for (const token of pointer.split('/').slice(1)) {
    // RFC 6901 section 4: "~1" before "~0".
    const key = token.replaceAll('~1', '/').replaceAll('~0', '~')
    const isThere = typeof value === 'object' && value !== null && Object.hasOwn(value, key)
    if (!isThere) return { problem: `the body has nothing at ${pointer}` }
    value = (value as Readonly<Record<string, unknown>>)[key]
  }
  return toFigure(pointer, value)
}

function readMetric({ name, labels }: LoadField & { readonly in: 'metric' }, { body, isCut }: LoadAnswer): LoadFigure {
  const text = body.toString('utf8')
  const samples = sumSamples(text, name, labels)
  // Part of a sum would make a busy site look free.
  if (isCut && (samples.isLast || samples.count === 0)) return { problem: cutAt(body) }
  if (samples.count > 0) {
    const load = toFigure(`the metric ${name}`, samples.sum)
    return 'figure' in load && isCumulative(text, name) ? { ...load, isTotal: true } : load
  }
  return { problem: `the body has no metric ${name}${Object.keys(labels).length > 0 ? ' with these labels' : ''}` }
}

function cutAt({ length }: Buffer): string {
  return `the load is not completely in the first ${length} bytes of the body: raise expect.body_limit`
}

function toFigure(what: string, value: unknown): LoadFigure {
  const isNumeral = typeof value === 'string' && /^\s*[+-]?(\d+\.?\d*|\.\d+)([eE][+-]?\d+)?\s*$/.test(value)
  const figure = isNumeral ? Number(value) : value
  if (typeof figure !== 'number' || !Number.isFinite(figure)) {
    return { problem: `${what} is not a number${typeof value === 'string' ? `: "${value.slice(0, 40)}"` : ''}` }
  }
  return figure < 0 ? { problem: `${what} is below 0: ${figure}` } : { figure }
}

/** Turns the totals of Prometheus counters into their increase per second since the previous probe of the target. */
export class CounterRates {
  readonly #readings = new Map<string, { readonly total: number; readonly at: number }>()

  /**
   * Returns the result with a rate in place of a total. `now` is in milliseconds of the monotonic clock. A reading less than `minMs`
   * after the one before is skipped: follow-ups may end in the same millisecond, which is too short for a rate.
   */
  convert(id: string, result: ProbeResult, now: number, minMs = 0): ProbeResult {
    const { load } = result
    if (load === undefined || !('isTotal' in load)) return result
    const before = this.#readings.get(id)
    if (before !== undefined && now - before.at < minMs) return { ...result, load: NO_RATE }
    this.#readings.set(id, { total: load.figure, at: now })
    // After a reset nobody knows how much was counted before it, and too low a rate would make a busy site look free.
    if (before === undefined || load.figure < before.total || now <= before.at) return { ...result, load: NO_RATE }
    return { ...result, load: { figure: ((load.figure - before.total) * 1000) / (now - before.at) } }
  }

  forget(id: string): void {
    this.#readings.delete(id)
  }

  /** Forgets all other targets. */
  retain(targets: ReadonlyMap<string, unknown>): void {
    for (const id of this.#readings.keys()) if (!targets.has(id)) this.#readings.delete(id)
  }
}

const NO_RATE: LoadFigure = { problem: 'the metric is a counter: its rate needs one more probe' }
