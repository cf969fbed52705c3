import { existsSync } from 'node:fs'
import { dirname, resolve } from 'node:path'
import { readDocument } from '@windrose/config'
import { readText } from '@windrose/system'
import { printNote } from '@windrose/terminal'

const LOCAL_FILE = 'tokens.yaml'
/** That of `windrose serve`, and that of the systemd unit. */
const CONFIGURATIONS = ['windrose.yaml', '/etc/windrose/windrose.yaml']

/** The token file without `--file`: the one that this machine's server reads. Warns if it returns another. */
export function findTokenFile(): string {
  const configuration = CONFIGURATIONS.find((file) => existsSync(file))
  const served = configuration === undefined ? undefined : tokenFileOf(configuration)
  // Scripts keep a file in their own folder, and deploy it.
  if (served !== undefined && (!existsSync(LOCAL_FILE) || served === resolve(LOCAL_FILE))) return served
  printNote(
    served === undefined
      ? `warning: using ./${LOCAL_FILE}, because no readable configuration here has control.tokens; run this as root on a server, or use --file`
      : `warning: using ./${LOCAL_FILE}, but the server reads ${served}; choose with --file`,
  )
  return LOCAL_FILE
}

/** Does not compile the configuration: that fails until the token file exists. */
function tokenFileOf(configuration: string): string | undefined {
  let text: string
  try {
    text = readText(configuration)
  } catch {
    return undefined
  }
  const settings = readDocument(configuration, text).document?.value as { control?: { tokens?: unknown } } | undefined
  const name = settings?.control?.tokens
  return typeof name === 'string' ? resolve(dirname(configuration), name) : undefined
}
