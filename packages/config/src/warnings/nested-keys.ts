import { allSteps, type Service } from '@windrose/steering'
import { type Compilation, reportAtKey } from '../compilation.ts'
import { valueAt } from '../yaml/value-at.ts'

/** A pool that is another service is answered by that service alone. Warns of keys that would have to reach into it. */
export function warnOfNestedKeys(compilation: Compilation, services: readonly Service[]): void {
  for (const { name, pools, steps } of services) {
    const settings = compilation.settings.services[name]
    const own = pools.filter(({ isLastResort }) => !isLastResort)
    const nested = own.filter((pool) => pool.nested !== undefined).length
    if (settings === undefined || nested === 0) continue
    const warn = (key: string, message: string, hint: string): void =>
      reportAtKey(compilation, { severity: 'warning', path: ['services', name, key], message, hint })
    const joining = {
      policy: own.length > 1 && allSteps(steps).some(({ kind }) => kind === 'all'),
      min_answers: settings.min_answers > 1,
      answers: settings.answers !== undefined && settings.answers !== 1,
      distinct_by: settings.distinct_by !== undefined,
    }
    for (const [key, isSet] of Object.entries(joining)) {
      if (isSet)
        warn(key, 'an answer never joins a service in a pool with other pools', 'list the endpoints in this service')
    }
    for (const key of nested === own.length ? ['checks', 'panic'] : []) {
      if (valueAt(compilation.document, ['services', name, key]) === undefined) continue
      warn(key, 'has no effect: all pools are other services', 'move it to those services')
    }
  }
}
