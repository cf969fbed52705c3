import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { defaultStateDir } from '@windrose/config'
import { readFallbacks } from './api-addresses.ts'
import { ControlClient } from './control-client.ts'

/** Options of the commands that talk to a running server. */
export interface ApiOptions {
  readonly api?: string
  /** The text of WINDROSE_API_FALLBACKS, if the verb may use another server. */
  readonly fallbacks?: string | undefined
  readonly tokenFile?: string
  readonly caFile?: string
}

/** The client of the control API that these options ask for. */
export function clientOf({ api = localApi(), fallbacks = '', tokenFile, caFile }: ApiOptions): ControlClient {
  return new ControlClient({ api, fallbacks: readFallbacks(fallbacks), tokenFile, caFile })
}

/** The address that a running server has written into its state directory. Other users than its own and root get the default. */
export function localApi(): string {
  try {
    const file = join(process.env['WINDROSE_STATE_DIR'] ?? defaultStateDir(), 'api')
    const [pid = '', url = DEFAULT_API] = readFileSync(file, 'utf8').trim().split(' ')
    // Throws if that server is gone.
    process.kill(Number(pid), 0)
    return url
  } catch {
    return DEFAULT_API
  }
}

const DEFAULT_API = 'http://127.0.0.1:8053'
