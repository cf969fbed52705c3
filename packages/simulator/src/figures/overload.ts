import { type History, WARM_MS } from '../history.ts'
import { addInitService, type InitKeys, type InitService, initFleet } from '../subjects/gray/init-fleet.ts'
import { type GrayFailure, printGrayFailure } from '../world/gray-failure.ts'
import { ask } from '../world/user.ts'
import { playForPages, watchMoves } from './moves.ts'

/** The clients at the first site are too many for any pool. Their load follows the answers after LAG_MS, as through caches. */
function addCrowd({ judges }: History, { name, pools }: InitService, failure: GrayFailure): void {
  let answered: string | undefined
  judges.push((world) => {
    const { timeline, network, servers } = world
    if (timeline.now < WARM_MS) return
    const { addresses } = ask(world, servers[0]!, name)!
    if (addresses.join() === answered) return
    answered = addresses.join()
    timeline.after(LAG_MS, () => {
      for (const address of pools.flat()) network.grayFailures.delete(address)
      for (const address of addresses) network.grayFailures.set(address, failure)
    })
  })
}

const OVERLOADS: readonly GrayFailure[] = [
  { effect: 'silence', share: 1 },
  { effect: 'timeouts', share: 1 },
  { effect: 'errors', share: 0.5 },
  { effect: 'errors', share: 0.2 },
]
const POLICIES: readonly InitKeys[] = [{ policy: 'failover', sizes: [1, 1] }, { policy: 'nearest' }]
/** Half of the default TTL. */
const LAG_MS = 15_000

/** Counts the moves of a crowd that overloads whichever pool it gets. Each combination is a service of one fleet. */
export async function* overloadFigures(seed: number, forMs: number): AsyncGenerator<string> {
  const history = initFleet(seed, forMs)
  const rows = OVERLOADS.flatMap((failure) =>
    POLICIES.map((keys) => {
      const service = addInitService(history, keys)
      addCrowd(history, service, failure)
      return { title: `${printGrayFailure(failure)}, ${keys.policy}`, moves: watchMoves(history, service.name, 'ams') }
    }),
  )
  await playForPages(history)
  for (const { title, moves } of rows) yield `overload with ${title}: ${moves.length} moves`
}
