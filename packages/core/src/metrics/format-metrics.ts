import type { Clock } from '@windrose/system'

/** A metric with all its samples. */
export interface MetricFamily {
  readonly name: string
  readonly type: 'counter' | 'gauge' | 'histogram'
  /** The labels of its samples, without `le`. Only the manual shows them. */
  readonly labelNames?: readonly string[]
  readonly help: string
  /**
   * The samples. If there are many, each is created only when it is read. Octets are already printed lines; they may be empty.
   */
  readonly samples: Iterable<MetricSample | Uint8Array>
  /** Whether the metric has samples for every endpoint. */
  readonly isPerEndpoint?: boolean
}

/** One value of a metric, with its labels. */
export interface MetricSample {
  /** The suffix of the name, for samples of a histogram. */
  readonly suffix?: '_bucket' | '_sum' | '_count'
  readonly labels?: Readonly<Record<string, string | number>>
  readonly value: number
}

/**
 * Writes metrics in the text format of Prometheus, version 0.0.4. A metric without samples is left out. Other work runs between the pieces:
 * half a million samples take a second.
 */
export async function* streamMetrics(
  families: readonly MetricFamily[],
  clock: Clock,
): AsyncGenerator<string | Uint8Array> {
  let text = ''
  let end = clock.monotonicMs() + PIECE_MS
  for (const lines of formatLines(families)) {
    if (typeof lines === 'string') {
      text += lines
      if (text.length < PIECE_MIN || clock.monotonicMs() < end) continue
      yield text
      text = ''
    } else {
      if (text !== '') yield text
      text = ''
      yield lines
      if (clock.monotonicMs() < end) continue
    }
    await clock.sleep(0)
    end = clock.monotonicMs() + PIECE_MS
  }
  if (text !== '') yield text
}

const PIECE_MS = 5
/** Characters to print before the clock is checked again. */
const PIECE_MIN = 4096

function* formatLines(families: readonly MetricFamily[]): Generator<string | Uint8Array> {
  for (const { name, type, help, samples } of families) {
    let heading = `# HELP ${name} ${escapeHelp(help)}\n# TYPE ${name} ${type}\n`
    for (const sample of samples) {
      if (sample instanceof Uint8Array) {
        if (sample.length === 0) continue
        if (heading !== '') yield heading
        yield sample
      } else yield heading + formatSample(name, sample)
      heading = ''
    }
  }
}

function formatSample(name: string, { suffix, labels = {}, value }: MetricSample): string {
  const pairs = formatLabels(labels)
  return `${name}${suffix ?? ''}${pairs === '' ? '' : `{${pairs}}`} ${formatValue(value)}\n`
}

/** Formats the labels between the braces. */
export function formatLabels(labels: NonNullable<MetricSample['labels']>): string {
  let text = ''
  for (const label in labels) text += `${text === '' ? '' : ','}${label}="${escapeLabel(String(labels[label]))}"`
  return text
}

function formatValue(value: number): string {
  if (value === Number.POSITIVE_INFINITY) return '+Inf'
  if (value === Number.NEGATIVE_INFINITY) return '-Inf'
  return String(value)
}

function escapeHelp(text: string): string {
  return text.replaceAll('\\', '\\\\').replaceAll('\n', '\\n')
}

function escapeLabel(text: string): string {
  return /["\\\n]/.test(text) ? escapeHelp(text).replaceAll('"', '\\"') : text
}
