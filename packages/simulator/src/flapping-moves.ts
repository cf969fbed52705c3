import { beginHistory, WARM_MS } from './history.ts'
import { addressAt, layoutOf } from './layout.ts'
import { play } from './play.ts'
import { spellStep } from './subjects/services/routine.ts'
import { INIT_CHECK } from './subjects/services/static-services.ts'
import { ask } from './world/user.ts'

/** Each size of pool has a service of its own. */
const SIZES: readonly number[] = [1, 3, 12]

/**
 * Counts how often clients change their site while their pool fails for 5 s in each minute, by the size of the pool. Two servers
 * run the default check, and the first is asked.
 */
export async function countMoves(seed: number, minutes: number): Promise<ReadonlyMap<number, number>> {
  const layout = { ...layoutOf(['ams', 'ord'], { stores: ['cloud'], isSigned: false }), hasDownAfter: true }
  const history = beginHistory(seed, layout, minutes * 60_000)
  const { settings, steps, judges } = history
  const moves = new Map(SIZES.map((size) => [size, 0]))
  settings.checks['init'] = INIT_CHECK
  for (const size of SIZES) {
    const name = `pool${size}`
    const backup = addressAt(layout, 'ord', size, 1)
    const addresses = Array.from({ length: size }, (_, i) => addressAt(layout, 'ams', size, 1 + i))
    settings.services[name] = { policy: 'failover', checks: ['init'], pools: { ams: addresses, ord: [backup] } }
    settings.zone.steer[name] = name
    for (let minute = 0; minute < minutes; minute++)
      steps.push(spellStep({ addresses, condition: 'erring', atMs: WARM_MS + minute * 60_000, forMs: 5000 }))
    judges.push((world) => {
      if (world.timeline.now < WARM_MS) return
      const wasAway = moves.get(size)! % 2 === 1
      if (ask(world, world.servers[0]!, name)!.addresses.includes(backup) !== wasAway)
        moves.set(size, moves.get(size)! + 1)
    })
  }
  const { breach } = await play(history)
  if (breach !== undefined) throw new Error(breach.text)
  return moves
}

/** Counts the moves of one hour, and formats them as a line. */
export async function formatMoves(seed: number): Promise<string> {
  const counts = [...(await countMoves(seed, 60))].map(([size, moves]) => `${moves} for a pool of ${size}`)
  return `seed ${seed}, moves between sites in an hour: ${counts.join(', ')}`
}
