import type { MetricFamily } from './format-metrics.ts'

/** A metric, and how to read its samples from a source, such as a feature. Nothing is counted only for metrics. */
export interface Metric<Source> extends Omit<MetricFamily, 'samples'> {
  readonly collect: (source: Source) => MetricFamily['samples']
}

/** Reads the present values of these metrics. */
export function collectMetrics<Source>(metrics: readonly Metric<Source>[], source: Source): readonly MetricFamily[] {
  return metrics.map(({ collect, ...metric }) => ({ ...metric, samples: collect(source) }))
}

/** All metrics of a server (docs/metrics.md). */
export class Metrics {
  readonly #collectors: (() => readonly MetricFamily[])[] = []

  add<Source>(metrics: readonly Metric<Source>[], source: Source): void {
    this.#collectors.push(() => collectMetrics(metrics, source))
  }

  collect(): readonly MetricFamily[] {
    return this.#collectors.flatMap((collectSome) => collectSome())
  }
}
