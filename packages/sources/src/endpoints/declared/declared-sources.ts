import { hasSameSettings, isUndeclared } from '@windrose/config'
import { NameFollower } from '@windrose/dns-client'
import { type ListState, staleAtOf } from '../lists/list-state.ts'
import { listKey } from '../lists/source-list.ts'
import type { WithSources } from '../source-writer.ts'
import { fileReader } from './file-reader.ts'
import { ListPublisher, REMOVED, type SourceReading } from './list-publisher.ts'
import { ListReadings } from './readings.ts'
import { readSrv, SRV_WAITS } from './srv-reader.ts'

interface Followed {
  readonly publisher: ListPublisher
  /** A file is polled, and an SRV name is looked up when its TTL ends. */
  readonly readFile?: ReturnType<typeof fileReader>
  readonly lookUp?: () => ReturnType<typeof readSrv>
  isBusy: boolean
}

/** Follows the files and SRV names that pools declare, and empties the lists of those that have left the configuration. */
export function followDeclaredSources(server: WithSources): void {
  const { host, lifecycle, served, fleet } = server
  const { clock } = host
  /** By the declaration as JSON. */
  let followed = new Map<string, Followed>()
  const readings = new ListReadings(fleet)
  let sweptAt = Number.NEGATIVE_INFINITY
  const quietUntil = clock.monotonicMs() + STORES_MS
  const srvNames = new NameFollower<SourceReading | undefined>({
    clock,
    ...SRV_WAITS,
    lookUp: (_, key) => followed.get(key)!.lookUp!(),
    onResult: (reading, _, key) => {
      followed.get(key)!.publisher.take(reading!)
      void pollOne(key, followed.get(key)!)
    },
  })

  function adopt(): void {
    const { configuration } = served.current.compiled
    const before = followed
    const publishers = new Map(before.values().map(({ publisher }) => [publisher.key, publisher]))
    followed = new Map()
    for (const given of configuration.declaredSources.values()) {
      const hasNoResolvers = given.kind === 'srv' && given.resolvers.length === 0
      const declared = hasNoResolvers ? { ...given, resolvers: configuration.server.resolvers } : given
      const key = JSON.stringify(declared)
      const reader =
        declared.kind === 'file'
          ? { readFile: fileReader(host, declared.file, declared.labels) }
          : { lookUp: () => readSrv(host.dns, declared.name, declared.resolvers) }
      followed.set(
        key,
        before.get(key) ?? {
          ...reader,
          publisher: new ListPublisher(server, declared, readings, publishers.get(listKey(declared))),
          isBusy: false,
        },
      )
    }
    for (const [key, { publisher }] of before) {
      if (followed.has(key)) continue
      readings.set(publisher.key, undefined)
      server.sources.failures.clear(publisher.key)
    }
    srvNames.follow(new Map([...followed].flatMap(([key, { lookUp }]) => (lookUp ? [[key, undefined]] : []))))
    sweptAt = Number.NEGATIVE_INFINITY
    void poll()
  }

  /** Reads what has changed, and publishes what is new or due. A source that hangs does not hold up the others. */
  async function poll(): Promise<void> {
    await Promise.all([sweep(), ...[...followed].map(([key, source]) => pollOne(key, source))])
    readings.flush()
  }

  async function pollOne(key: string, source: Followed): Promise<void> {
    if (source.isBusy) return
    source.isBusy = true
    try {
      const reading = await source.readFile?.()
      if (followed.get(key) !== source || lifecycle.stopping.aborted) return
      if (reading !== undefined) source.publisher.take(reading)
      source.publisher.announce(knowsLists())
      if (knowsLists()) await source.publisher.publish()
    } finally {
      source.isBusy = false
    }
  }

  async function sweep(): Promise<void> {
    if (!knowsLists() || clock.monotonicMs() - sweptAt < SWEEP_MS) return
    sweptAt = clock.monotonicMs()
    await emptyUndeclared(server)
  }

  /** A server that has just started must not overwrite lists that it has not read yet, nor wait for lost stores for ever. */
  function knowsLists(): boolean {
    return fleet.replication.hasCaughtUp || clock.monotonicMs() >= quietUntil
  }

  served.followFiles(adopt)
  adopt()
  clock.every(SOURCE_POLL_MS, poll)
}

/** The time between two polls of the declared sources. */
export const SOURCE_POLL_MS = 250
const SWEEP_MS = 5000
const STORES_MS = 5000

/** While servers reload one after the other, those that still have a source, or have it already, need its list. */
async function emptyUndeclared({ served, fleet, sources, id }: WithSources): Promise<void> {
  const { configuration } = served.current.compiled
  const others = fleet.peers.filter(({ kind, isAlive }) => kind === 'server' && isAlive)
  if (others.some(({ body }) => !hasSameSettings(body, configuration))) return
  const now = sources.registry.clock.now()
  // A server that is cut off does not know whether the writer of a list has the source.
  const isLeft = ({ list, seenAt }: ListState): boolean =>
    list.author !== REMOVED &&
    isUndeclared(configuration.declaredSources, list) &&
    (list.server === id || (staleAtOf({ list, seenAt }) ?? 0) <= now)
  const emptied = sources.registry.inForce
    .filter(isLeft)
    .map(({ list: { service, site, source } }) =>
      sources.replace({ source, site, lists: new Map([[service, []]]), author: REMOVED, isForced: true }),
    )
  await Promise.all(emptied)
}
