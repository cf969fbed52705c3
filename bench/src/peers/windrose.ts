import { execFileSync } from 'node:child_process'
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { SERVER_DEVICE, VETH_NETWORK } from '../network/veth-pair.ts'
import { KEPT, listenAddresses, sitesOf, TTL_S, WEIGHTED, type World, ZONE } from '../world/world.ts'
import { labelsOf, zoneFile } from '../world/zone-file.ts'
import type { Command, Peer, PeerPlace } from './peer.ts'

export const COMMAND: string = fileURLToPath(new URL('../../../packages/cli/bin/windrose.js', import.meta.url))

/** The command of another built checkout. */
export function commandIn(checkout: string): string {
  return join(checkout, 'packages/cli/bin/windrose.js')
}

/** A version of windrose that a suite measures. */
export interface Version {
  readonly name: string
  readonly command: string
  readonly isOwn: boolean
}

/** This version, and then that of `--against`. */
export function versionsOf({ against }: { readonly against?: string | undefined }): readonly Version[] {
  const own = { name: 'windrose', command: COMMAND, isOwn: true }
  return against === undefined ? [own] : [own, { name: OTHER_VERSION, command: commandIn(against), isOwn: false }]
}

export const OTHER_VERSION = 'the other version'

/** The same server in the version of `--against`, if that is given. */
export function otherVersions(
  bench: { readonly against?: string | undefined },
  peer: Peer = windrose,
): readonly Peer[] {
  return versionsOf(bench).flatMap(({ name, command, isOwn }) => {
    const prepare: Peer['prepare'] = (world, place) => {
      peer.prepare(world, place)
      return serveCommand(place, command)
    }
    return isOwn ? [] : { ...peer, name, prepare }
  })
}

export const windrose: Peer = {
  name: 'windrose',
  answers: (thread) => thread.startsWith('udp-'),
  prepare: (world, place) => {
    writeWindroseFiles(world, place)
    return serveCommand(place)
  },
}

/** For tables that have both transports. */
export const windroseOverSockets: Peer = { ...windrose, name: 'windrose, sockets' }

/** Needs a veth pair. */
export const windroseOverXdp: Peer = {
  name: 'windrose, AF_XDP',
  usesXdp: true,
  answers: (thread) => thread.startsWith('xdp-') || windrose.answers(thread),
  prepare: (world, place) => {
    writeWindroseFiles({ ...world, xdp: SERVER_DEVICE }, place)
    return serveCommand(place)
  },
}

export function serveCommand({ folder }: PeerPlace, command: string = COMMAND): Command {
  return { program: process.execPath, args: [command, 'serve', '-c', join(folder, 'windrose.yaml')] }
}

/** All defaults stay on. The control API has its own port next to the one for DNS. */
export function writeWindroseFiles(world: World, { folder, port }: PeerPlace): void {
  const sites = sitesOf(world)
  const steer = [
    ...labelsOf(world, 'g#').map((owner) => `${owner}: near`),
    ...labelsOf(world, 'w#').map((owner) => `${owner}: drawn`),
    `c000000: kept`,
  ]
  const yaml = `
sites:
${sites.map(({ name, at }) => `  ${name}: { at: [${at.join(', ')}] }`).join('\n')}
services:
  near:
    policy: nearest
    answers: 2
    ttl: ${TTL_S}s
    pools:
${sites.map(({ name, addresses }) => `      ${name}: ${JSON.stringify(addresses)}`).join('\n')}
  drawn:
    policy: weighted
    answers: 1
    ttl: ${TTL_S}s
    pools:
      ${sites[0]!.name}: ${JSON.stringify(WEIGHTED)}
  kept:
    policy: consistent
    answers: 1
    ttl: ${TTL_S}s
    pools:
      ${sites[0]!.name}: ${JSON.stringify(KEPT)}
zones:
  ${ZONE}:
    records: zone
    steer:
${steer.map((line) => `      ${line}`).join('\n')}
`
  writeConfiguration(yaml, zoneFile(world), { world, place: { folder, port } })
}

/** Writes the zone file and the configuration: the given sites, services and zones, and the listen addresses. */
export function writeConfiguration(
  yaml: string,
  zone: string,
  {
    world,
    place: { folder, port },
    health = '{ control: [] }',
  }: { readonly world: World; readonly place: Pick<PeerPlace, 'folder' | 'port'>; readonly health?: string },
): void {
  const xdp = world.xdp === undefined ? '' : `xdp: [${world.xdp}], `
  const settings = `
listen: ${JSON.stringify(listenAddresses(world, port))}
health: ${health}
server: { check_name_servers: off, ${xdp}udp_threads: ${world.udpThreads}, resolvers: ["127.0.0.1:${port + 1}"], rate_limit: { exempt: [127.0.0.0/8, "::1", ${VETH_NETWORK}] } }
control: { listen: 127.0.0.1:${port + 1} }
state_dir: state
`
  mkdirSync(folder, { recursive: true })
  writeFileSync(join(folder, 'zone'), zone)
  writeFileSync(join(folder, 'windrose.yaml'), `${settings}${yaml}`)
}

/** A check of `checkOfInit` that opens a connection for each probe. */
export function withoutKeptConnections(check: string): string {
  return check.replace(/, keep_connection: \w+/, '').replace(/ }$/, ', keep_connection: off }')
}

/** The check that `init` writes for a URL, with the keys that it inherits, as YAML. `folder` must not exist. */
export function checkOfInit(folder: string, url: string, command: string = COMMAND): string {
  const answers = ['--zone', ZONE, '--site', 'fra=192.0.2.1', '--site', 'iad=192.0.2.2']
  execFileSync(process.execPath, [command, 'init', '--dir', folder, ...answers, '--check', url], { stdio: 'pipe' })
  const written = readFileSync(join(folder, 'windrose.yaml'), 'utf8')
  // A check cannot have the key `inherit`.
  const defaults = /^check_defaults:\n(?: .*\n)+/m.exec(written)?.[0].match(/(?<=^ {2})(?!inherit:)\w.*/gm) ?? []
  return `{ ${[/^ {2}web: \{ (type: .*) \}$/m.exec(written)![1]!, ...defaults].join(', ')} }`
}
