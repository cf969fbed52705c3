import { faultStep, type SimulatedHistory, type Subject, WARM_MS } from '../../history.ts'
import { addressAt } from '../../layout.ts'
import type { RandomStream } from '../../random-stream.ts'
import { call } from '../../world/user.ts'
import type { World } from '../../world/world.ts'
import {
  addBusy,
  addFenced,
  addFirstEdition,
  BOOT_MS,
  type EditionChange,
  EMPTYING,
  EMPTYING_FENCE,
  fedAddress,
  PATIENT,
  ROUTINE,
  WRONG_CHECKS,
} from './editions.ts'
import { RolloutJudge } from './judge.ts'
import { Operators } from './operators.ts'
import { addOrphans } from './orphans.ts'
import { addRenames } from './renames.ts'
import { addLastTrial, addSecondary } from './secondary.ts'

/**
 * The subject for applies and rollbacks, good and bad, through any server (R1 to R8, C5, C7 and S6). It uses subnets 70 and 71 of each
 * site.
 */
export const ROLLOUTS: Subject = {
  name: 'rollouts',
  share: 0.35,
  isSigned: true,
  fears: [
    'killed',
    'killed',
    'stopped',
    'wiped',
    'restored',
    'isolated',
    'storeless',
    'management',
    'burn',
    'slow',
    'full',
  ],
  add: (history, draw) => {
    const operators = addRollouts(history, draw.chance(0.2))
    const hasSecondary = draw.fork('secondary').chance(0.6)
    if (hasSecondary) addSecondary(history)
    if (draw.fork('has orphans').chance(0.4)) addOrphans(history, draw.fork('orphans'))
    if (draw.fork('has renames').chance(0.5)) addRenames(history, draw.fork('renames'))
    if (draw.chance(0.3)) addChurn(history, draw.pick(history.layout.servers).name)
    for (let atMs = WARM_MS + draw.between(5000, 12_000); atMs < WARM_MS + history.busyMs - 5000;) {
      atMs += draw.pick(SCENES)(history, operators, draw, atMs) + draw.between(0, 12_000)
    }
    if (hasSecondary && draw.chance(0.3)) addLastTrial(history, operators, draw)
  },
}

/** Adds the first edition, the first machine of `fed`, and the judge. */
export function addRollouts(history: SimulatedHistory, hasBrokenGuarantee = false): Operators {
  const operators = new Operators(history)
  addFirstEdition(history, hasBrokenGuarantee)
  const judge = new RolloutJudge(history, operators)
  history.judges.push((world) => judge.judge(world))
  history.steps.push({ atMs: 5000, text: 'a machine registers at fed', run: (world) => register(world, 'ns1', 0) })
  return operators
}

/** Adds machines that keep joining, so that at any time one has not been probed yet. */
export function addChurn({ steps }: SimulatedHistory, at: string): void {
  const join = (world: World, host: number): void => {
    void register(world, at, host)
    world.timeline.after(BOOT_MS - 2000, () => join(world, host + 1))
  }
  steps.push({ atMs: WARM_MS, text: `machines keep registering at fed, at ${at}`, run: (world) => join(world, 1) })
}

/**
 * Adds a series of removals. From `atMs` on, for three seconds, one name after the other loses its only machine. So that happens at each
 * stage of a rollout.
 */
export function addRemovals({ layout, settings, steps }: SimulatedHistory, at: string, atMs: number): void {
  const site = layout.sites[0]!
  for (let i = 0; i < 40; i++) {
    const name = `job${i}`
    settings.services[name] = { policy: 'all', pools: { [site]: [] } }
    settings.zone.steer[name] = name
    const path = `services/${name}/pools/${site}/endpoints/${addressAt(layout, site, 71, 100 + i)}`
    const send = (method: 'PUT' | 'DELETE') => (world: World) =>
      call(world, world.server(at), { method, path, body: {} })
    steps.push(
      { atMs: 5000 + 75 * i, text: `a machine registers at ${name}`, run: send('PUT') },
      { atMs: atMs + 75 * i, text: `the machine of ${name} leaves`, run: send('DELETE') },
    )
  }
}

/** Adds a time in which a third of the probes of the service `busy` time out. */
export function addBrownOut(history: SimulatedHistory, atMs: number, forMs: number): void {
  const addresses = addBusy(history)
  const run = ({ network }: World): void => {
    for (const address of addresses) network.origins.set(address, 'patchy', forMs)
  }
  history.steps.push({ atMs, text: `busy has a brown-out for ${forMs / 1000}s`, run })
}

function register(world: World, at: string, host: number): Promise<unknown> {
  const path = `services/fed/pools/${world.layout.sites[0]}/endpoints/${fedAddress(world.layout, host)}`
  return call(world, world.server(at), { method: 'PUT', path, body: {} })
}

/** Adds a few steps from a time on, and returns how long they take. */
type Scene = (history: SimulatedHistory, operators: Operators, draw: RandomStream, atMs: number) => number

const anyServer = ({ layout }: SimulatedHistory, draw: RandomStream): string => draw.pick(layout.servers).name

const apply: Scene = (history, operators, draw, atMs) => {
  const change = draw.pick(
    draw.pick<readonly EditionChange[]>([ROUTINE, ROUTINE, WRONG_CHECKS, EMPTYING, EMPTYING_FENCE]),
  )
  if (EMPTYING_FENCE.some((emptying) => emptying === change)) addFenced(history)
  operators.apply(atMs, anyServer(history, draw), change, draw.chance(0.3))
  return 8000
}

const patience: Scene = (history, operators, draw, atMs) => {
  addBrownOut(history, atMs, 12_000)
  operators.apply(atMs + draw.between(1000, 4000), anyServer(history, draw), PATIENT)
  return 12_000
}

const regret: Scene = (history, operators, draw, atMs) => {
  const afterMs = draw.pick([1200, 2000, 3000, 10_000, 10_000])
  operators.apply(atMs, anyServer(history, draw), draw.pick(ROUTINE), draw.chance(0.4))
  operators.rollBack(atMs + afterMs, anyServer(history, draw))
  return afterMs + 6000
}

const reload: Scene = (history, operators, draw, atMs) => {
  operators.editAndReload(atMs, anyServer(history, draw))
  return 3000
}

/** Two people apply, at once or on two sides of a split. */
const race: Scene = ({ layout, steps }, operators, draw, atMs) => {
  const servers = draw.some(layout.servers, 2)
  const isSplit = draw.chance(0.7)
  if (isSplit) steps.push(faultStep({ kind: 'isolated', at: draw.pick(servers).site }, atMs, 22_000))
  for (const { name } of servers)
    operators.apply(atMs + (isSplit ? draw.between(0, 12_000) : draw.between(0, 300)), name, draw.pick(ROUTINE))
  return isSplit ? 30_000 : 8000
}

/** A server misses an apply, goes away in its middle, or is installed again after it. */
const absence: Scene = (history, operators, draw, atMs) => {
  const kind = draw.pick(['stopped', 'killed', 'wiped', 'wiped'] as const)
  const at = anyServer(history, draw)
  const awayAt = atMs + draw.pick([0, 1500, 2500, 14_000, 14_000])
  history.steps.push(faultStep({ kind, at }, awayAt, atMs + 22_000 - awayAt))
  if (draw.chance(0.4)) history.steps.push(faultStep({ kind: 'unresolved', at }, atMs + 21_000, 8000))
  apply(history, operators, draw, atMs + 500)
  return 32_000
}

const SCENES: readonly Scene[] = [apply, apply, apply, patience, regret, regret, reload, race, absence, absence]
