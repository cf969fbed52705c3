import type { Answering } from '@windrose/answering'
import type { Fleet, FoundProblem } from '@windrose/fleet'
import type { Compiled, Served } from '@windrose/snapshot'
import type { Source } from '@windrose/system'
import { warnOfOverrides } from '../features/overrides/warn-of-overrides.ts'
import type { Logger } from '../host/log/log.ts'

interface Parts {
  readonly served: Served
  /** Has a value when the threads are running. They may start after a reload. */
  readonly answering: Source<Answering | undefined>
  readonly fleet: Fleet
  readonly log: Logger
}

/** Hands each new snapshot to the answering threads, and applies the settings and warnings of each new configuration. */
export function followServed({ served, answering, fleet, log }: Parts): void {
  const publish = (): void => answering.current?.publish(served.current.snapshot)
  served.follow(publish)
  answering.follow(publish)

  const logQueries = (): void => answering.current?.logQueries(served.current.compiled.configuration.server.queryLog)
  served.followFiles(logQueries)
  answering.follow(logQueries)

  const applyConfiguration = (): void => {
    const { configuration, keys } = served.current.compiled
    log.level = configuration.log.level
    for (const warning of warnOfOverrides(fleet, configuration)) log.warn({ event: 'override_unmatched' }, warning)
    fleet.problems.set('key_ends', (keys?.ending ?? []).map(keyProblem))
  }
  served.followFiles(applyConfiguration)
  applyConfiguration()
}

function keyProblem({ zone, at }: NonNullable<Compiled['keys']>['ending'][number]): FoundProblem {
  const date = new Date(at).toISOString().slice(0, 10)
  const message = `the DNSSEC key of ${zone} ends on ${date} and has no successor: run windrose keys dnssec rollover`
  return { level: 'warn', subject: zone, message }
}
