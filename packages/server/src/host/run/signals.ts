import type { Logger } from 'pino'
import type { RunningServer } from './run-process.ts'

/**
 * SIGHUP reloads the configuration. SIGTERM and SIGINT stop the server: it answers the queries that have arrived, closes
 * everything and exits with 0. A second signal exits at once.
 */
export function handleSignals(server: RunningServer, log: Logger): void {
  let stopping = false
  const stop = (signal: 'SIGTERM' | 'SIGINT'): void => {
    if (stopping) {
      log.warn({ component: 'server', event: 'stop_forced', signal }, `second ${signal}: exiting at once`)
      process.exit(EXIT_CODES[signal])
    }
    stopping = true
    log.info({ component: 'server', event: 'stopping', signal }, `stopping: ${signal} received`)
    server.stop().then(
      () => process.exit(0),
      (error) => {
        log.error({ component: 'server', event: 'stop_failed', err: error }, 'not stopped cleanly')
        process.exit(1)
      },
    )
  }
  void server.replaced.then(() => process.exit(0))
  process.on('SIGTERM', stop)
  process.on('SIGINT', stop)
  process.on('SIGHUP', () => void server.reload('SIGHUP'))
}

/** 128 plus the number of the signal, as in shells. */
const EXIT_CODES = { SIGTERM: 143, SIGINT: 130 } as const
