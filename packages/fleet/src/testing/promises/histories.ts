import { type Fault, faultsOf, printFaults, type World, worldsOf } from './faults.ts'

/** A fault that is active for some beats of a history. */
export interface Episode {
  readonly fault: Fault
  readonly from: number
  readonly to: number
}

export interface History {
  readonly world: World
  readonly episodes: readonly Episode[]
  readonly beats: number
  /** All processes restart at this beat. */
  readonly restartAt?: number
  /** One server is killed at this beat, and starts with what is on its disk. */
  readonly kill?: { readonly site: number; readonly beat: number }
  /** Conditions that have always been so, such as a firewall. They are no faults. */
  readonly always?: readonly Fault[]
}

/**
 * Histories with every single fault of a world: permanent, repaired, with a restart of all processes, and with manual failback.
 * Two servers that could never probe other sites count as one fault: their firewalls were never open.
 */
export function singleFaults(world: World): readonly History[] {
  return faultsOf(world).flatMap((fault, i): readonly History[] => {
    const lasting = { world, beats: 60, episodes: [{ fault, from: 14, to: 99 }] }
    const repaired = { world, beats: 60, episodes: [{ fault, from: 14, to: 35 }] }
    const next = (fault.at + 1) % world.sites
    if (fault.kind === 'deaf') {
      const history = { world, beats: 60, episodes: [{ fault: { ...fault, to: next }, from: 0, to: 99 }] }
      return [history, { ...history, restartAt: 30 }]
    }
    if (fault.kind === 'private') {
      // Its only peer is lost, in each way in which a site can be.
      return (['burn', 'cut', 'endpoint'] as const).flatMap((kind) =>
        [35, 99].map((to) => ({
          world,
          beats: 60,
          always: [fault],
          episodes: [{ fault: { ...fault, kind }, from: 14, to }],
        })),
      )
    }
    const isLoss = fault.kind === 'burn' || fault.kind === 'endpoint'
    const kills = (isLoss ? [14, 15, 16, 17, 18, 24] : [14 + (i % 12)]).map((beat) => ({
      ...lasting,
      kill: { site: next, beat },
    }))
    // The name server is back before the endpoint.
    const returning = {
      ...repaired,
      episodes: [...repaired.episodes, { fault: { ...fault, kind: 'endpoint' as const }, from: 14, to: 99 }],
    }
    const held = { ...repaired, world: { ...world, manualFailback: true as const } }
    return [
      lasting,
      repaired,
      { ...lasting, restartAt: 30 },
      held,
      ...kills,
      ...(fault.kind === 'burn' ? [returning] : []),
    ]
  })
}

/** Histories with two or three faults at random times. */
export function overlappingFaults(count: number, draw: (below: number) => number): readonly History[] {
  const worlds = worldsOf([2, 3, 4])
  return Array.from({ length: count }, (): History => {
    const world = worlds[draw(worlds.length)]!
    const faults = faultsOf(world)
    const episodes = Array.from({ length: 2 + draw(2) }, (): Episode => {
      const from = 11 + draw(60)
      return { fault: faults[draw(faults.length)]!, from, to: from + 5 + draw(60) }
    })
    return { world, episodes, beats: 130 }
  })
}

/** Random numbers that are the same for the same seed (mulberry32). */
export function createDraw(seed: number): (below: number) => number {
  let state = seed
  return (below) => {
    state = (state + 0x6d2b79f5) | 0
    let mixed = Math.imul(state ^ (state >>> 15), 1 | state)
    mixed = (mixed + Math.imul(mixed ^ (mixed >>> 7), 61 | mixed)) ^ mixed
    return ((mixed ^ (mixed >>> 14)) >>> 0) % below
  }
}

export function printHistory({ world, episodes, restartAt, kill, always = [] }: History): string {
  const faults = printFaults(world, [...episodes.map(({ fault }) => fault), ...always])
  return [
    `${faults} at beats ${episodes.map(({ from, to }) => `${from}-${to}`).join()}`,
    ...(restartAt === undefined ? [] : [`all restart at ${restartAt}`]),
    ...(kill === undefined ? [] : [`ns${kill.site} killed at ${kill.beat}`]),
    ...(world.manualFailback ? ['manual failback'] : []),
  ].join(', ')
}
