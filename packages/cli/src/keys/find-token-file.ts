import { existsSync } from 'node:fs'
import { dirname, resolve } from 'node:path'
import { readDocument } from '@windrose/config'
import { isFleetFolder, withFolderTokens } from '@windrose/provisioning'
import { readText } from '@windrose/system'
import { printNote } from '@windrose/terminal'

const LOCAL_FILE = 'tokens.yaml'
/** That of `windrose serve`, and that of the systemd unit. */
const CONFIGURATIONS = ['windrose.yaml', '/etc/windrose/windrose.yaml']

/** Runs `work` on the file of `--file`, or else on that of this machine's server, or of the fleet whose folder this is. */
export function withTokenFile(given: string | undefined, work: (file: string, isOfFleet: boolean) => void): void {
  if (given === undefined && findServed() === undefined && !existsSync(LOCAL_FILE) && isFleetFolder('.'))
    withFolderTokens('.', (file) => work(file, true))
  else work(given ?? findTokenFile(), false)
}

function findServed(): string | undefined {
  const configuration = CONFIGURATIONS.find((file) => existsSync(file))
  return configuration === undefined ? undefined : tokenFileOf(configuration)
}

/** The token file that this machine's server reads. Warns if it returns another. */
export function findTokenFile(): string {
  const served = findServed()
  // Scripts keep a file in their own folder, and deploy it.
  if (served !== undefined && (!existsSync(LOCAL_FILE) || served === resolve(LOCAL_FILE))) return served
  printNote(
    served === undefined && isFleetFolder('.')
      ? `warning: using ./${LOCAL_FILE}, which "windrose fleet sync" does not carry; to change the tokens of the servers, delete it, and run this again`
      : served === undefined
        ? `warning: using ./${LOCAL_FILE}, because no readable configuration here has control.tokens; add that key and reload, or run this in the folder of the fleet or as root on a server, or use --file`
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
