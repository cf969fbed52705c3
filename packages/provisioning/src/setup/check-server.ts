import { once } from 'node:events'
import { createServer } from 'node:net'
import { join } from 'node:path'
import { readConfiguration } from '@windrose/config'
import { readSocketAddress } from '@windrose/ip'
import { CommandFailure, reportProblems } from '@windrose/terminal'
import { formatList } from '@windrose/text'
import { parseSettings } from '../folder/edits/edits.ts'
import { OWN_FILE } from '../folder/layout.ts'
import type { MachineFolder } from '../folder/machine-folder.ts'

/** The advice for a server whose public address is on none of its interfaces. */
export const BEHIND_NAT = 'Behind NAT, give "init" or "fleet add" both addresses, as in fra=192.0.2.53/10.0.0.5'

/** Throws a CommandFailure if the folder of a server was made for a trial, or for a machine with other addresses. */
export async function refuseMisplaced({ dir, name }: MachineFolder): Promise<void> {
  const file = join(dir, OWN_FILE)
  const { listen = [], state_dir: stateDir = '/' } = parseSettings(file)
  if (!String(stateDir).startsWith('/')) {
    throw new CommandFailure(
      `${file} keeps its state in the folder, as for a trial: start it with "windrose serve -c ${file}", or set "state_dir: /var/lib/windrose"`,
    )
  }
  const read = [listen].flat().map((text) => readSocketAddress(String(text)))
  const addresses = read.flatMap((listener) => ('problem' in listener ? [] : listener.address))
  // A server waits for an address that is missing, so it would start on the wrong machine too.
  if (addresses.length === 0 || (await Promise.all(addresses.map(hasAddress))).includes(true)) return
  throw new CommandFailure(
    `${name} listens on ${formatList(addresses)}, which this machine does not have. Nothing has changed.\n` +
      `Is ${dir} the folder of this machine? ${BEHIND_NAT}.`,
  )
}

async function hasAddress(address: string): Promise<boolean> {
  const server = createServer().listen(0, address)
  try {
    await once(server, 'listening')
    server.close()
    return true
  } catch {
    return false
  }
}

/** Throws a CommandFailure if the server would refuse its configuration. */
export async function refuseInvalid(etc: string): Promise<void> {
  const { configuration, problems } = await readConfiguration(join(etc, OWN_FILE))
  reportProblems(problems)
  if (configuration === undefined)
    throw new CommandFailure(
      'the configuration would have errors, so nothing has changed: correct them, and run this again',
    )
}
