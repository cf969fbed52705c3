import { TargetState } from '@windrose/health'
import { upgradeAlertDrains } from '../entries/alert-drains.ts'
import { type Fields, isFields } from '../fields.ts'

/** Takes `state.json` from format 1 to 2. What is malformed is left for the reader to drop. */
export function upgradeFleetState(state: Readonly<Fields>): Fields {
  const { machines, ...unreliable } = fieldsIn(state['unreliable'])
  return {
    ...state,
    pools: state['pools'] ?? poolsOfVerdicts(fieldsIn(state['verdicts'])['']),
    unreliable: {
      pools: {},
      ...unreliable,
      moves: unreliable['moves'] ?? movesOfEpisodes(unreliable['pools'], machines),
    },
    overrides: upgradeAlertDrains(state['overrides']),
  }
}

/** The memory of an endpoint or a pool in format 1. Its times are milliseconds from the save. */
type Memory = readonly [verdict: number, turnedAgo: number, falls: number, fellAgo: number, flapsFor: number]

/**
 * Up to 0.3.0 only the falls of endpoints were saved. If all endpoints of a pool were flapping, the pool was avoided, so it gets the
 * memory of the one that stops first.
 */
function poolsOfVerdicts(verdicts: unknown): Fields {
  const steadiest = new Map<string, Memory>()
  for (const [id, memory] of Object.entries(fieldsIn(verdicts))) {
    const pool = id.split('/', 2).join('/')
    const known = steadiest.get(pool)
    if (isMemory(memory) && (known === undefined || memory[FLAPS_FOR] < known[FLAPS_FOR])) steadiest.set(pool, memory)
  }
  const flapping = [...steadiest].filter(([, memory]) => memory[FLAPS_FOR] > 0)
  return Object.fromEntries(flapping.map(([pool, memory]) => [pool, { ipv4: memory, ipv6: memory }]))
}

/** Up to 0.6.0, the episodes of pools and their bad machines said where the clients are. Failures that had followed them are a backoff. */
function movesOfEpisodes(pools: unknown, machines: unknown): Fields {
  const episodes = entriesIn(pools)
  const avoided = [
    ...episodes.filter(([, { reaction }]) => reaction === 'avoided'),
    ...Object.values(fieldsIn(machines)).flatMap(entriesIn),
  ].filter(([, { memory }]) => isMemory(memory) && isStillAvoided(memory))
  const followed = episodes.filter(([, { reaction }]) => reaction === 'followed')
  const first = { serial: 1, from: 0, to: 0, at: 0, isRecovery: false, backoffs: [], lost: '' }
  const backoff = { shed: 1, strikes: 1, until: FOLLOWED_MS }
  return Object.fromEntries([
    ...avoided.map(([place]) => [place, { ...first, to: 1 }]),
    ...followed.map(([place, { percent }]) => [
      place,
      { ...first, backoffs: [{ ...backoff, cost: Number(percent) / 100 }] },
    ]),
  ])
}

function isStillAvoided([verdict, , , fellAgo, flapsFor]: Memory): boolean {
  return verdict === TargetState.down || (fellAgo < NEVER_MS && flapsFor > 0)
}

function isMemory(value: unknown): value is Memory {
  return Array.isArray(value) && typeof value[FLAPS_FOR] === 'number'
}

function fieldsIn(value: unknown): Fields {
  return isFields(value) ? value : {}
}

function entriesIn(value: unknown): (readonly [string, Fields])[] {
  return Object.entries(fieldsIn(value)).map(([key, fields]) => [key, fieldsIn(fields)])
}

const FLAPS_FOR = 4
/** This age stands for an event that never happened. */
const NEVER_MS = 7 * 86_400_000
const FOLLOWED_MS = 3_600_000
