import type { Server } from './server.ts'

/** Hands each new snapshot to the answering threads, and applies the settings of each new configuration. */
export function followServed({ served, answering, log }: Server): void {
  const publish = (): void => answering.current?.publish(served.current.snapshot)
  served.follow(publish)
  answering.follow(publish)

  const logQueries = (): void => answering.current?.logQueries(served.current.compiled.configuration.server.queryLog)
  served.followFiles(logQueries)
  answering.follow(logQueries)

  const setLevel = (): void => {
    log.level = served.current.compiled.configuration.log.level
  }
  served.followFiles(setLevel)
  setLevel()
}
