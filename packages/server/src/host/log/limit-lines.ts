import type { LoggerOptions } from 'pino'

type LogMethod = NonNullable<NonNullable<LoggerOptions['hooks']>['logMethod']>

/**
 * Creates a hook for pino that writes at most `max` lines of one event within a second, and then one line with the number of the
 * others. When a site with thousands of endpoints is lost, a line for each would hold the main thread for a second.
 */
export function limitLines(max = 100): LogMethod {
  const counts = new Map<unknown, number>()
  return function (args, method) {
    const { event } = (args as readonly unknown[])[0] as { readonly event?: unknown }
    const count = (counts.get(event) ?? 0) + 1
    counts.set(event, count)
    if (count <= max) method.apply(this, args)
    if (count > 1) return
    setTimeout(() => {
      const leftOut = counts.get(event)! - max
      counts.delete(event)
      if (leftOut > 0) method.apply(this, [{ event, leftOut }, `${leftOut} more lines of event ${event} left out`])
    }, 1000).unref()
  }
}
