import { packetRoom } from '@windrose/answering'
import type { Configuration } from '@windrose/config'

/** Settings that a reload cannot change, because sockets, threads and files of the process depend on their old values. */
export interface RestartRule {
  /** The rule covers this key and all keys below it. */
  readonly key: string
  /** For the reference of the keys, if only some changes need the restart. */
  readonly condition?: string
  readonly hasChanged: (started: Configuration, now: Configuration) => boolean
}

/** All settings that need a restart. docs/configuration-keys.md is generated from them. */
export const RESTART_RULES: readonly RestartRule[] = [
  onChange('listen', ({ listen }) => listen),
  onChange('control.listen', ({ control }) => control.listen),
  onChange('control.metrics', ({ control }) => control.metrics),
  onChange('control.cert_file', ({ control }) => control.tls?.certFile),
  onChange('control.key_file', ({ control }) => control.tls?.keyFile),
  onChange('server.udp_threads', ({ server }) => server.udpThreads),
  onChange('server.xdp', ({ server }) => server.xdp),
  onChange('server.proxy_protocol', ({ proxyProtocol }) => proxyProtocol),
  onChange('server.tcp', ({ server }) => server.tcp),
  // The memory for packets is allocated at the start and cannot grow.
  {
    key: 'server.edns_payload',
    condition: `if you raise it above ${packetRoom(0)}`,
    hasChanged: (started, now) => roomFor(now) > roomFor(started),
  },
  onChange('server.resolvers', ({ server }) => server.resolvers),
  onChange('state_dir', ({ stateDir }) => stateDir),
  onChange('health.stores', ({ health }) => health.stores),
  onChange('health.name', ({ health }) => health.name),
  onChange('health.namespace', ({ health }) => health.namespace),
  onChange('health.vantage', ({ health }) => health.vantage),
  onChange('health.keys', ({ health }) => health.keysFile),
  onChange('health.signing_key', ({ health }) => health.signingKeyFile),
  onChange('health.local_dir', ({ health }) => health.localDir),
]

/** The keys that have changed since the process started, and need a restart. */
export function changedAtStart(started: Configuration, now: Configuration): string[] {
  return RESTART_RULES.filter(({ hasChanged }) => hasChanged(started, now)).map(({ key }) => key)
}

function onChange(key: string, pick: (configuration: Configuration) => unknown): RestartRule {
  return { key, hasChanged: (started, now) => JSON.stringify(pick(started)) !== JSON.stringify(pick(now)) }
}

function roomFor({ server }: Configuration): number {
  return packetRoom(server.settings.udpPayload)
}
