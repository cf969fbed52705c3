import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { ZONE } from '../world/world.ts'
import type { Command } from './peer.ts'

/** Writes the settings of a resolver on 127.0.0.1 that asks only the server at `serverPort`. Names outside its zone do not exist. */
export function unboundCommand(folder: string, port: number, serverPort: number): Command {
  const settings = `server:
  interface: 127.0.0.1@${port}
  directory: "${folder}"
  username: ""
  chroot: ""
  pidfile: ""
  use-syslog: no
  do-ip6: no
  do-not-query-localhost: no
  module-config: "iterator"
  local-zone: "." static
  local-zone: "${ZONE}." transparent
stub-zone:
  name: "${ZONE}."
  stub-addr: 127.0.0.1@${serverPort}\n`
  writeFileSync(join(folder, 'unbound.conf'), settings)
  return { program: 'unbound', args: ['-d', '-c', join(folder, 'unbound.conf')] }
}
