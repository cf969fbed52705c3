import { openFleetState } from '@windrose/core'
import { realMachine } from '@windrose/system'
import { type SimulatedHistory, WARM_MS } from '../../history.ts'
import { STATE_DIR } from '../../host/machine.ts'
import { brokenBy } from '../../ruling.ts'
import { call } from '../../world/user.ts'
import type { World } from '../../world/world.ts'
import type { CallerInstruction } from './callers.ts'

/**
 * Adds a deploy to a history. A deploy drains and clears many times. S9: when the audit no longer shows them, they take no room on disks
 * and in stores.
 */
export function addDeploy(history: SimulatedHistory, { make, end }: CallerInstruction, count: number): void {
  let before: ReadonlyMap<string, number> | undefined
  history.steps.push({
    atMs: WARM_MS / 2,
    text: `a deploy makes and clears ${count} drains`,
    run: async (world) => {
      const sizes = sizesOf(world)
      const server = world.servers[0]!
      await Promise.all(Array.from({ length: count }, () => call(world, server, make(world))))
      const cleared = await call<{ cleared?: unknown[] }>(world, server, end(world))
      if (cleared?.body.cleared?.length === count) before = sizes
    },
  })
  history.judges.push((world) => {
    const { network, timeline } = world
    if (before === undefined || timeline.now < history.endMs) return
    const exception = network.skippedMs < AUDIT_MS ? 'ES6' : network.faultsWithin(CALM_MS).length > 0 && 'ES1'
    for (const [place, octets] of sizesOf(world)) {
      const grown = octets - before.get(place)!
      const limit = count * OCTETS * (place.startsWith('store') ? world.servers.length : 1)
      const flaw =
        grown > limit && `${place} has grown by ${grown} octets, although the drains of the deploy are long gone`
      world.rule('S9', exception || brokenBy(flaw))
    }
  })
}

const AUDIT_MS = 9 * 86_400_000
const CALM_MS = 40_000
/** For all else that happens in a history. The text of a drain with its end takes more than twice as many. */
const OCTETS = 100

/** The history has files of its own, which end by their age. */
function sizesOf({ servers, stores }: World): ReadonlyMap<string, number> {
  const states = servers.map(({ name, files }): [string, number] => [
    `the state file of ${name}`,
    files.copy(STATE_DIR).get(openFleetState(realMachine.disk, STATE_DIR).path)?.content.length ?? 0,
  ])
  return new Map([...states, ...stores.map(({ member, octets }): [string, number] => [member.name, octets])])
}
