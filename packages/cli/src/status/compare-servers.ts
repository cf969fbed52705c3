import type { KnownServerBody, StatusBody } from '@windrose/api'
import { ExitCode, pause, print, printJson, progress } from '@windrose/terminal'
import type { ControlClient } from '../client/control-client.ts'

/** `windrose status --same-config`. Returns `refused` if a server differs or has refused its files, or else `unreachable` if one could not be compared. */
export async function compareConfigurations(client: ControlClient, json: boolean): Promise<ExitCode> {
  progress('waiting for new heartbeats of the other servers')
  const { status, heard } = await awaitHeartbeats(client)
  const { servers, stores, unheardServers = [], config } = status
  const differing = heard.filter(({ sameConfig }) => sameConfig === false).map(nameOf)
  const silent = servers.filter((server) => !heard.includes(server)).map(nameOf)
  const { refused = [], running = [] } = Object.groupBy(heard, ({ reload }) => reload ?? 'done')
  const unknown = [...silent, ...unheardServers, ...running.map(nameOf)]
  const isComplete = unknown.length === 0 && heard.length > 1
  const same = differing.length + refused.length > 0 ? false : isComplete || null
  if (json)
    printJson({
      same,
      revision: config.revision,
      differing,
      unknown,
      ...(refused.length > 0 && { refused: refused.map(nameOf) }),
    })
  else if (same) print(`all ${heard.length} servers have configuration ${config.revision}`)
  else {
    const doubts = stores.some(({ up }) => up)
      ? [
          ...running.map((server) => `${nameOf(server)} is still reloading`),
          ...silent.map((name) => `${name} sends no heartbeats`),
          ...unheardServers.map((name) => `${name} is in health.keys, but was never heard`),
          ...(servers.length + unheardServers.length === 1 ? ['no other server uses the stores of this one'] : []),
        ]
      : [`this server ${stores.length === 0 ? 'has' : 'reaches'} no store`]
    const refusals = refused.map(
      (server) => `server ${nameOf(server)} has refused its files: "windrose status" there says why`,
    )
    print([...refusals, ...differenceLines(heard), ...doubts.map((doubt) => `cannot compare: ${doubt}`)].join('\n'))
  }
  return same === null ? ExitCode.unreachable : same ? ExitCode.done : ExitCode.refused
}

/** A line for each server whose configuration is not that of the first. */
export function differenceLines(servers: readonly KnownServerBody[]): readonly string[] {
  return servers
    .filter(({ sameConfig }) => sameConfig === false)
    .map((server) => `server ${nameOf(server)} has configuration ${server.revision}, this one ${servers[0]!.revision}`)
}

/**
 * Asks until each server has sent a heartbeat after the command began, or the time is up. `heard` are those servers, and this one.
 *
 * The heartbeat that is known at first may be from before a reload, and so may the next, which may have been in a store already.
 */
async function awaitHeartbeats(
  client: ControlClient,
): Promise<{ readonly status: StatusBody; readonly heard: readonly KnownServerBody[] }> {
  const heartbeats = new Map<string, Set<number>>()
  for (let waitedMs = 0; ; waitedMs += POLL_MS) {
    const status = await client.call('GET /api/v1/status', { endpoints: 'off' })
    const { servers, stores, unheardServers } = status
    for (const server of servers)
      if (server.heartbeat !== null)
        heartbeats.set(nameOf(server), new Set(heartbeats.get(nameOf(server))).add(server.heartbeat))
    const heard = servers.filter(
      (server, index) => index === 0 || (server.heartbeat !== null && heartbeats.get(nameOf(server))!.size > 2),
    )
    const isComplete = heard.length === servers.length && heard.length > 1 && unheardServers === undefined
    const isReloading = servers.some(({ reload }) => reload === 'running')
    const isOver = isReloading ? waitedMs >= RELOAD_MS : isComplete || stores.length === 0 || waitedMs >= WAIT_MS
    if (isOver) return { status, heard }
    await pause(POLL_MS)
  }
}

function nameOf({ vantage, name }: KnownServerBody): string {
  return `${vantage}/${name}`
}

const POLL_MS = 500
/** Five heartbeats, so that a server that has just started is heard too. */
const WAIT_MS = 10_000
/** A reload by SIGHUP may still be compiling, or trying its checks. */
const RELOAD_MS = 60_000
