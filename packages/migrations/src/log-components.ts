/** The field `component` for a line of the log that has none. Lines about endpoints and overrides had it before they had `event`. */
export function earlierLogFields({ event }: { readonly event?: unknown }): { component?: string } {
  const component = typeof event === 'string' ? COMPONENTS.get(event.split('_')[0]!) : undefined
  return component === undefined ? {} : { component: EXCEPTIONS.get(event) ?? component }
}

/** By the first word of the event. */
const COMPONENTS: ReadonlyMap<string, string> = new Map([
  ['endpoint', 'health'],
  ['override', 'control'],
])

const EXCEPTIONS: ReadonlyMap<unknown, string> = new Map([
  ['override_expired', 'health'],
  ['override_unmatched', 'health'],
])
