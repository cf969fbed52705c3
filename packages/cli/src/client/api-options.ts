import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { defaultStateDir } from '@windrose/config'
import { type Command, Option } from 'commander'
import { ControlClient } from './control-client.ts'

/** Options of the commands that talk to a running server. */
export interface ApiOptions {
  readonly api?: string
  readonly tokenFile?: string
  readonly caFile?: string
}

export function withApi(command: Command): Command {
  return command
    .addOption(
      new Option('--api <url>', 'control API of the server (default: the server on this machine)').env('WINDROSE_API'),
    )
    .addOption(
      new Option('--token-file <file>', 'API token file (default: the path that the server reports)').env(
        'WINDROSE_TOKEN_FILE',
      ),
    )
    .addOption(new Option('--ca-file <file>', 'CA certificates (PEM) to verify the server').env('WINDROSE_CA_FILE'))
}

export function clientOf({ api = localApi(), tokenFile, caFile }: ApiOptions): ControlClient {
  return new ControlClient({ api, tokenFile, caFile })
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
