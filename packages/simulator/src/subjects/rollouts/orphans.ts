import type { PlanBody } from '@windrose/api'
import { hasHad } from '../../evidence/connectivity.ts'
import { type SimulatedHistory, WARM_MS } from '../../history.ts'
import type { ServerMachine } from '../../host/server-machine.ts'
import { addressAt } from '../../layout.ts'
import type { RandomStream } from '../../random-stream.ts'
import { broken, brokenBy, KEPT } from '../../ruling.ts'
import { revisionOf } from '../../world/configuration.ts'
import { call, read } from '../../world/user.ts'
import type { World } from '../../world/world.ts'
import { editionAt, lacksLegacy, settingsOf } from './editions.ts'
import { listAtOnce } from './ledger.ts'
import { isRunning } from './operators.ts'

/** Gives the service `legacy`, which some editions remove, a drain, a list and a token, and judges R6. */
export function addOrphans(history: SimulatedHistory, draw: RandomStream): void {
  const { layout, settings, steps, judges, busyMs } = history
  const site = layout.sites[0]!
  const at = (place: string, host: number): string => addressAt(layout, place, SUBNET, host)
  const pools = Object.fromEntries(layout.sites.map((place) => [place, [at(place, 1), at(place, 2)]]))
  settings.services['legacy'] = { policy: 'all', pools }
  settings.tokens['scaler'] = { role: 'register', services: ['legacy'] }
  settings.tokens['reader'] = { role: 'read' }
  const drain = { target: `legacy/${site}/${at(site, 2)}`, action: 'drain', reason: 'repair' }
  const list = `services/legacy/pools/${site}/sources/asg`
  const step = (atMs: number, what: string, run: (world: World, server: ServerMachine) => unknown): void => {
    const { name } = draw.pick(layout.servers)
    steps.push({ atMs, text: `${what}, at ${name}`, run: (world) => run(world, world.server(name)) })
  }
  step(6000, 'legacy gets a drain and a list', async (world, server) => {
    await call(world, server, { method: 'POST', path: 'overrides', body: drain })
    await call(world, server, { method: 'PUT', path: list, body: { endpoints: [at(site, 3)] } })
  })
  const token = draw.pick(['operator', 'operator', 'reader'])
  step(WARM_MS + draw.between(0, busyMs / 2), `the ${token} plans to remove legacy`, (world, server) =>
    judgePlan(history, world, server, token),
  )
  if (draw.chance(0.3))
    step(WARM_MS + busyMs, 'the drain and the list of legacy are removed', async (world, server) => {
      const before = await referrersAt(world, server)
      const replies = [
        await call(world, server, { method: 'DELETE', path: `overrides/${drain.target}` }),
        await call(world, server, { method: 'DELETE', path: list }),
      ]
      const isRefused = replies.some((reply) => reply?.status === 404)
      if (before?.length === KINDS.length)
        world.rule('R6', brokenBy(isRefused && `${server.name} refuses to remove the drain or the list of legacy`))
    })
  const seen = new Map<ServerMachine, Seen>()
  judges.push(async (world) => {
    if (world.timeline.now % EVERY_MS === 0) for (const server of world.servers) await judgeStatus(world, server, seen)
  })
}

const SUBNET = 71
const KINDS = ['override', 'list', 'token'] as const
type Kind = (typeof KINDS)[number]

/** What refers to `legacy` by the lists of this server. Undefined if it does not respond. */
async function referrersAt(world: World, server: ServerMachine): Promise<readonly Kind[] | undefined> {
  const overrides = (await read(world, server, 'GET /api/v1/overrides'))?.body.overrides
  const lists = (await read(world, server, 'GET /api/v1/sources'))?.body.lists
  if (overrides === undefined || lists === undefined) return undefined
  const has = {
    override: overrides.some(({ target }) => target.startsWith('legacy/')),
    list: lists.some(({ service }) => service === 'legacy'),
    token: true,
  }
  return KINDS.filter((kind) => has[kind])
}

/** A plan names what it orphans and nothing else, and tokens only to an administrator. */
async function judgePlan(history: SimulatedHistory, world: World, server: ServerMachine, token: string): Promise<void> {
  const readState = async () => [editionAt(server), await referrersAt(world, server)] as const
  const before = await readState()
  const files = revisionOf(world.layout, settingsOf(history, { number: 1, change: 'only records' }))
  const reply = await call<PlanBody>(world, server, {
    method: 'POST',
    path: 'plan',
    body: { revision: { files } },
    token,
  })
  const [edition, referrers] = await readState()
  if (reply?.status !== 200 || edition === undefined || referrers === undefined) return
  if (String(before) !== String([edition, referrers])) return world.rule('R6', 'ER10')
  const wanted = lacksLegacy(edition) ? [] : referrers.filter((kind) => kind !== 'token' || token === 'operator')
  const named = (reply.body.orphans ?? []).flatMap(({ kind, message }) => (message.includes('legacy') ? kind : []))
  const flaw = `in edition ${edition}, the plan at ${server.name} names [${named}] instead of [${wanted}]`
  world.rule('R6', String(named) === String(wanted) ? KEPT : broken(flaw))
}

/** What a server has shown without a change since a time. */
interface Seen {
  readonly state: string
  readonly since: number
  readonly problems: readonly Kind[]
}

/** An orphan is a problem within seconds after the rollout, until it is removed or the name returns. */
async function judgeStatus(world: World, server: ServerMachine, seen: Map<ServerMachine, Seen>): Promise<void> {
  const { now } = world.timeline
  const edition = editionAt(server)
  const last = seen.get(server)
  seen.delete(server)
  if (edition === undefined) return
  if (hasHad(world, 'starved', server.name, LATEST_MS)) return world.rule('R6', 'ER10')
  const orphans = lacksLegacy(edition) ? await referrersAt(world, server) : []
  const rollouts = lacksLegacy(edition) ? (await listAtOnce(world, server))?.rollouts : []
  if (orphans === undefined || rollouts === undefined) return
  const running = rollouts.find(isRunning)?.id
  // A whole rollout may pass between two looks.
  const state = `${server.process!.startedAt} ${orphans} ${running} ${rollouts.map(({ id }) => id)}`
  const since = last?.state === state ? last.since : now
  // `status` is the dearest of these routes, and what has been right for a while stays so.
  if (now - since > 2 * LATEST_MS) return void seen.set(server, last!)
  const messages = (await read(world, server, 'GET /api/v1/status'))?.body.problems.map(({ message }) => message)
  if (messages === undefined) return
  const problems = KINDS.filter((kind) => messages.some((text) => text.includes('"legacy"') && WORDS[kind].test(text)))
  seen.set(server, { state, since, problems })
  if (since === now) return world.rule('R6', 'ER10')
  const allowed = running === undefined ? orphans : last!.problems
  const isLacking = running === undefined && now - since >= LATEST_MS && problems.length < orphans.length
  const flaw = `in edition ${edition}, ${server.name} has problems for [${problems}] instead of [${allowed}]`
  world.rule('R6', isLacking || problems.some((kind) => !allowed.includes(kind)) ? broken(flaw) : KEPT)
}

const WORDS: Readonly<Record<Kind, RegExp>> = { override: /drain/, list: /source asg/, token: /token/ }
const EVERY_MS = 2000
const LATEST_MS = 8000
