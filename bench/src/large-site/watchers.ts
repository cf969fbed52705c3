import { spawn } from 'node:child_process'
import { createSocket } from 'node:dgram'
import { mkdtempSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { createInterface } from 'node:readline'
import { composeMessage, type Name, parseMessage, queryMessage, Rtype, readName } from '@windrose/dns'
import { WITH_SBIN } from '../network/own-network.ts'
import { endProcess, type RunningPeer } from '../peers/peer.ts'
import { checkOfInit, writeConfiguration } from '../peers/windrose.ts'
import { type Bench, takePort } from '../suites/bench.ts'
import { WORLD, ZONE } from '../world/world.ts'
import { addressesOf, type Estate, SITES, type Size } from './estate.ts'

/** A program that checks all endpoints, on one core. */
export interface Watcher {
  readonly pid: number
  /** The URL of its control API. */
  readonly api?: string
  /** Set if it probes less often than `init` asks. Then only its cost is measured. */
  readonly longIntervalMs?: number | undefined
  /** By service: whether it has left the first site, as of the previous call. */
  readonly haveLeft: () => readonly boolean[]
  readonly stop: () => Promise<void>
}

export const ZONE_FILE = '$TTL 30\n@ SOA ns1 hostmaster 1 3600 900 604800 30\n@ NS ns1\nns1 A 127.0.0.1\n'

/** One server with the check that its own `init` writes. `more` are further settings. */
export function startWindrose(
  bench: Bench,
  estate: Estate,
  { services, scheme }: Size,
  command: string,
  { edit = String, more = '' }: { readonly edit?: (check: string) => string; readonly more?: string } = {},
): Watcher & Pick<RunningPeer, 'folder' | 'target'> {
  const folder = mkdtempSync(join(bench.folder, 'large-'))
  const port = takePort()
  const written = edit(checkOfInit(join(folder, 'init'), `${scheme}://${ZONE}/healthz`, command))
  const names = Array.from({ length: services }, (_, n) => `n${n}`)
  const poolsOf = (n: number): string => SITES.map((site) => `s${site}: [${addressesOf(site, n)}]`).join(', ')
  const yaml = `sites: { ${SITES.map((site) => `s${site}: { country: DE }`).join(', ')} }
checks: { web: ${scheme === 'https' ? written.replace('{', '{ tls: { ca: origin.crt },') : written} }
services:
${names.map((name, n) => `  ${name}: { policy: failover, checks: [web], pools: { ${poolsOf(n)} } }`).join('\n')}
zones: { ${ZONE}: { records: zone, steer: { ${names.map((name) => `${name}: ${name}`).join(', ')} } } }
${more}\n`
  writeConfiguration(yaml, ZONE_FILE, {
    world: WORLD,
    place: { folder, port },
    health: JSON.stringify({ control: [], local_dir: estate.folder }),
  })
  const child = spawn(
    'taskset',
    ['-c', bench.serverCore, process.execPath, command, 'serve', '-c', join(folder, 'windrose.yaml')],
    { stdio: 'ignore' },
  )
  const queries = names.map((name, id) =>
    composeMessage(queryMessage({ qname: readName(`${name}.${ZONE}.`) as Name, qtype: Rtype.A, id })),
  )
  const hasLeft = names.map(() => false)
  const socket = createSocket({ type: 'udp4', recvBufferSize: 1 << 22 }).on('message', (octets) => {
    const response = parseMessage(octets)
    if (!('malformed' in response)) hasLeft[response.id] = response.answers.some(({ rdata }) => rdata[1] !== SITES[0])
  })
  return {
    pid: child.pid!,
    folder,
    target: { address: '127.0.0.1', port },
    api: `http://127.0.0.1:${port + 1}`,
    haveLeft: () => {
      for (const query of queries) socket.send(query, port, '127.0.0.1', () => undefined)
      return hasLeft
    },
    stop: () => endProcess(child).finally(() => socket.close()),
  }
}

/**
 * With the same interval, timeout and fall. It verifies certificates too, and connects for each probe. If it starts more handshakes
 * than a core can make, all of them time out: `longIntervalMs` avoids that.
 */
export function startHaproxy(
  bench: Bench,
  estate: Estate,
  { services, scheme }: Size,
  longIntervalMs?: number,
): Watcher {
  const file = join(estate.folder, 'haproxy.cfg')
  const tls =
    scheme === 'https'
      ? `ssl verify required ca-file ${estate.folder}/origin.crt verifyhost ${ZONE} check-sni ${ZONE}`
      : ''
  const hasLeft = Array.from({ length: services }, () => false)
  const backends = hasLeft.flatMap((_, n) =>
    SITES.flatMap((site) => [
      `backend n${n}s${site}`,
      ...addressesOf(site, n).map((address) => ` server ${address} ${address}:${tls ? 443 : 80}`),
    ]),
  )
  writeFileSync(
    file,
    `global
 nbthread 1
 maxconn 100
 log stdout format raw local0
defaults
 log global
 mode http
 timeout connect 2500
 timeout check 2500
 timeout client 5s
 timeout server 5s
 option httpchk GET /healthz
 default-server check inter ${longIntervalMs ?? '5s fastinter 1s'} fall 3 ${tls}
frontend unused
 bind 127.0.0.1:${takePort()}
${backends.join('\n')}\n`,
  )
  const child = spawn('taskset', ['-c', bench.serverCore, 'haproxy', '-db', '-f', file], {
    env: WITH_SBIN,
    stdio: ['ignore', 'pipe', 'ignore'],
  })
  createInterface(child.stdout).on('line', (line) => {
    const [, n] = /backend '?n(\d+)s1'? has no server/.exec(line) ?? []
    if (n !== undefined) hasLeft[Number(n)] = true
  })
  return { pid: child.pid!, longIntervalMs, haveLeft: () => hasLeft, stop: () => endProcess(child) }
}
