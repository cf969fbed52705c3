import { isAsked, quietMs, readServerStatus, SETTLE_ALL_MS } from '../../evidence/truth.ts'
import { type SimulatedHistory, WARM_MS } from '../../history.ts'
import type { ServerMachine } from '../../host/server-machine.ts'
import { brokenBy } from '../../ruling.ts'
import { FLEET } from '../../world/faults.ts'
import { ask, formatAnswer } from '../../world/user.ts'
import type { World } from '../../world/world.ts'

/** Stands for the loss of every store at once. */
export const ALL_STORES = 'all stores'

/**
 * Judges promise S7: reads the status of a server, and if that says that the loss of a site or of all stores is survived, loses it. That
 * happens after all other steps, so that only the loss can take a client's address away. It judges the names of all subjects.
 */
export function addLoss(history: SimulatedHistory, asked: string, lost: string): void {
  const atMs = WARM_MS + history.busyMs + SETTLE_ALL_MS + 4000
  history.endMs = Math.max(history.endMs, atMs + SETTLE_ALL_MS + 10_000)
  let served: readonly Client[] = []
  let heard: readonly string[] = []
  history.steps.push({
    atMs,
    text: `if the status of ${asked} says that the loss of ${lost} is survived, that is lost`,
    run: async (world) => {
      const server = world.server(asked)
      const status = await world.timeline.hold(readServerStatus(world, server))
      const isSurvived = (what: string): boolean =>
        status?.losses.some(({ of, missing, unknown }) => of === what && missing.length === 0 && !unknown) === true
      const left = world.layout.stores.filter(({ site }) => site !== lost)
      const keepsStore = left.some((store) =>
        world.layout.servers.every((server) => server.site === lost || world.network.reachesStore(server, store)),
      )
      if (!isSurvived(lost)) return
      if (world.network.faults.some(({ kind }) => kind === 'flatterer')) return world.rule('S7', 'EH4')
      if (!keepsStore && !isSurvived(ALL_STORES)) return world.rule('S7', 'EH8')
      const clients = Object.keys(history.settings.zone.steer).flatMap((label) =>
        world.layout.sites.map((site) => ({ label, site })),
      )
      // EH8: the prediction speaks only for the servers that this one hears.
      heard = status!.servers.flatMap(({ name, state }) => (state === 'silent' ? [] : name))
      // What a fault has taken before is not lost now. Answers may be drawn at random, so one good answer proves nothing.
      served = clients
        .filter((client) => findUnserved(world, heard, Array(SAMPLES).fill(client)) === undefined)
        .filter((client) => !hasDeadUnchecked(history, world, server, client))
      world.begin(lost === ALL_STORES ? { kind: 'storeless', at: FLEET } : { kind: 'burn', at: lost })
    },
  })
  history.judges.push((world) => {
    if (served.length === 0 || world.timeline.now % EVERY_MS !== 0) return
    if (quietMs(world) < SETTLE_ALL_MS) return world.rule('S7', 'EH1')
    const unserved = findUnserved(world, heard, served)
    world.rule('S7', brokenBy(unserved && `${asked} said that the loss of ${lost} is survived, but ${unserved}`))
  })
}

const EVERY_MS = 2000
const SAMPLES = 64

interface Client {
  readonly label: string
  readonly site: string
}

/** EH8: an endpoint without a check counts as healthy, even if it is dead. */
function hasDeadUnchecked(
  { settings }: SimulatedHistory,
  world: World,
  server: ServerMachine,
  { label, site }: Client,
): boolean {
  const { checks = [] } = (settings.services[label] ?? {}) as { checks?: readonly string[] }
  return (
    checks.length === 0 &&
    ask(world, server, label, site)?.addresses.some((address) => !world.network.isUp(address)) === true
  )
}

/** Describes a client that gets no address or a dead one from some server. */
function findUnserved(world: World, heard: readonly string[], clients: readonly Client[]): string | undefined {
  const servers = world.servers.filter((server) => isAsked(world, server) && server.dns !== undefined)
  if (servers.length === 0) return 'no server answers'
  for (const server of servers.filter(({ name }) => heard.includes(name))) {
    for (const { label, site } of clients) {
      const answer = ask(world, server, label, site)
      if (answer === undefined || answer.addresses.some((address) => world.network.isUp(address))) continue
      return `${server.name} gives clients of ${label} at ${site} ${formatAnswer(answer)}`
    }
  }
  return undefined
}
