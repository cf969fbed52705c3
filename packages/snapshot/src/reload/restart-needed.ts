import { packetRoom } from '@windrose/answering'
import type { Configuration } from '@windrose/config'

/** Changed keys that need a restart, because sockets, threads and files of the process depend on their old values. */
export function changedAtStart(started: Configuration, now: Configuration): string[] {
  const differs = (pick: (configuration: Configuration) => unknown): boolean =>
    JSON.stringify(pick(started)) !== JSON.stringify(pick(now))
  return [
    ...(differs(({ listen }) => listen) ? ['listen'] : []),
    ...(differs(({ control }) => control.listen) ? ['control.listen'] : []),
    ...(differs(({ control }) => control.metrics) ? ['control.metrics'] : []),
    ...(differs(({ control }) => control.tls) ? ['control.cert_file'] : []),
    ...(differs(({ server }) => server.udpThreads) ? ['server.udp_threads'] : []),
    ...(differs(({ server }) => server.xdp) ? ['server.xdp'] : []),
    ...(differs(({ server }) => server.tcp) ? ['server.tcp'] : []),
    // The memory for packets is allocated at the start and cannot grow.
    ...(roomFor(now) > roomFor(started) ? ['server.edns_payload'] : []),
    ...(differs(({ server }) => server.resolvers) ? ['server.resolvers'] : []),
    ...(differs(({ stateDir }) => stateDir) ? ['state_dir'] : []),
    ...(differs(({ health }) => health.stores) ? ['health.stores'] : []),
    ...(differs(({ health }) => [health.namespace, health.vantage, health.name]) ? ['health.name'] : []),
    ...(differs(({ health }) => [health.keysFile, health.signingKeyFile]) ? ['health.keys'] : []),
    ...(differs(({ health }) => health.localDir) ? ['health.local_dir'] : []),
  ]
}

function roomFor({ server }: Configuration): number {
  return packetRoom(server.settings.udpPayload)
}
