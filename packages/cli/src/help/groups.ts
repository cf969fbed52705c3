/** The verbs of `windrose --help`, by heading and in this order. A new verb also needs a line in `examples.ts`. */
export const GROUPS: Readonly<Record<string, readonly string[]>> = {
  'Get started:': ['demo', 'init', 'check', 'completion'],
  'Run a server:': ['serve', 'agent', 'kubernetes', 'reload', 'upgrade'],
  'Inspect:': ['status', 'explain', 'query', 'top', 'history'],
  'Move traffic:': ['drain', 'undrain', 'drill', 'failback', 'override'],
  'Change endpoints:': ['endpoint', 'source'],
  'Preview a change:': ['plan', 'simulate', 'replay', 'diff-answers'],
  'Change all servers:': ['apply', 'rollback'],
  'Manage zones and data:': ['zone', 'acme', 'import', 'geo', 'learn'],
  'Manage access:': ['keys', 'store'],
}
