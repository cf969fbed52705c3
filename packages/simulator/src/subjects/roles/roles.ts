import { beginHistory, type SimulatedHistory } from '../../history.ts'
import { addressAt, layoutOf } from '../../layout.ts'
import { RandomStream } from '../../random-stream.ts'
import { GRAY_KEYS } from '../../world/configuration.ts'
import { ACT_MS, ACTS, send } from './acts.ts'
import { Cluster } from './cluster.ts'
import { judgeRoles } from './judge-roles.ts'

/**
 * Builds a history for promise C12: a cluster with one active machine goes through some acts, one after the other. By default they are
 * drawn.
 */
export function rolesHistory(seed: number, names?: readonly string[]): SimulatedHistory {
  const draw = new RandomStream(seed)
  const sizes = draw.pick([
    [1, 1],
    [1, 1, 1],
    [3, 1],
    [3, 3],
    [1, 2, 1],
  ])
  const layout = layoutOf(['ams', 'ord', 'sin'].slice(0, sizes.length), {
    agents: draw.pick([[], ['nrt']]),
    isSigned: false,
  })
  const { keys, noticeMs } = draw.pick(CHECKS)
  const machines = layout.sites.flatMap((site, i) =>
    Array.from({ length: sizes[i]! }, (_, host) => ({ site, address: addressAt(layout, site, 1, 1 + host) })),
  )
  const cluster = new Cluster('db', machines, noticeMs)
  const first = draw.pick(machines)
  const policy = draw.pick(['nearest', 'all', 'failover', { failover: { tiers: layout.sites, failback: 'manual' } }])
  const checks = draw.pick([['role'], ['role'], ['tcp', 'role']])
  const hasSource = draw.chance(0.3)
  const poolKeys = draw.pick<(size: number) => object>([
    () => ({}),
    () => ({ all_while_any_up: 'on' }),
    (size) => ({ min_healthy: Math.ceil(size / 2) }),
  ])
  // A death makes a hold of manual failback, which only an operator ends.
  const all = Object.keys(ACTS).filter((act) => typeof policy === 'string' || act !== 'loses a passive machine')
  const acts = names ?? draw.some(all, 3)

  const history = beginHistory(seed, layout, BEGINS_AT + acts.length * ACT_MS)
  const { settings, steps, preparations, judges } = history
  const addressesAt = (site: string): string[] =>
    machines.flatMap((machine) => (machine.site === site ? machine.address : []))
  const pools = layout.sites.map((site, i) => [
    site,
    { endpoints: hasSource ? [] : addressesAt(site), ...poolKeys(sizes[i]!) },
  ])
  settings.checks['role'] = { type: 'http', port: 8200, passive_when: { status: [429] }, ...keys }
  settings.services['db'] = { policy, checks, pools: Object.fromEntries(pools) }
  settings.zone.steer['db'] = 'db'
  history.addresses.push(...machines.map(({ address }) => address))
  preparations.push((world) => {
    world.trace?.(`SERVICE ${JSON.stringify([settings.services['db'], settings.checks['role']])}`)
    cluster.elect(world, first)
    for (const site of hasSource ? layout.sites : []) {
      const body = { endpoints: addressesAt(site).map((address) => ({ address })) }
      world.timeline.after(LISTED_AT, () =>
        send(world, { method: 'PUT', path: `services/db/pools/${site}/sources/team`, body }),
      )
    }
  })
  for (const [i, name] of acts.entries())
    steps.push({
      atMs: BEGINS_AT + i * ACT_MS,
      text: `db ${name}`,
      run: (world) => ACTS[name]!(world, cluster, draw.fork(name)),
    })
  judges.push((world) => (world.timeline.now < JUDGED_FROM ? undefined : judgeRoles(world, cluster)))
  return history
}

const LISTED_AT = 4000
const JUDGED_FROM = 30_000
const BEGINS_AT = 40_000

/** The default timing, and that of `init`. A new role is seen with the next probe, and reaches the others within a beat. */
const CHECKS = [
  { keys: {}, noticeMs: 14_000 },
  {
    keys: { interval: '5s', fast_interval: '1s', down_after: '2s', keep_connection: '10m', ...GRAY_KEYS },
    noticeMs: 8500,
  },
]
