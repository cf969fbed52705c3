import type { StatusBody } from '@windrose/api'
import { countAlive } from '@windrose/messages'
import { namesService, noticesOf, openPages, PAGED_MS } from '../../evidence/notice.ts'
import { quietMs, readServerStatus, SETTLE_MS } from '../../evidence/truth.ts'
import { brokenBy } from '../../ruling.ts'
import { ask } from '../../world/user.ts'
import type { World } from '../../world/world.ts'
import type { Cluster } from './cluster.ts'

/** Judges promise C12: clients get the active machine, and only the lack of one is harm. */
export async function judgeRoles(world: World, cluster: Cluster): Promise<void> {
  const { now } = world.timeline
  const steadyMs = now - cluster.changedAt
  if (cluster.active !== undefined && steadyMs > cluster.noticeMs) judgeAnswers(world, cluster)
  if (now % EVERY_MS !== 0) return
  judgePages(world, cluster)
  const isCalm = steadyMs > cluster.noticeMs && now > cluster.busyUntil && quietMs(world) > SETTLE_MS
  for (const server of world.servers) {
    const status = await readServerStatus(world, server)
    if (status === undefined) continue
    const flaw = findHarm(status, cluster) ?? (isCalm ? findUnrest(status, cluster) : undefined)
    world.rule('C12 status', brokenBy(flaw && `${server.name} ${flaw}`))
  }
}

const EVERY_MS = 2000
/** The 10 s for an election, after which the lack of an active machine counts. */
const ELECTION_MS = 10_000

function judgeAnswers(world: World, { name, active }: Cluster): void {
  for (const server of world.servers) {
    for (const site of world.layout.sites) {
      const { addresses } = ask(world, server, name, site) ?? {}
      if (addresses === undefined) continue
      // A dead machine may be in the answers of a pool with `all_while_any_up`.
      const others = addresses.filter(
        (address) => address !== active!.address && !world.calledDown.has(`${name}/${active!.site}/${address}`),
      )
      const isWrong = !addresses.includes(active!.address) || others.length > 0
      const flaw = `${server.name} gives ${site} [${addresses.join(' ')}], although ${active!.address} is active`
      world.rule('C12 answer', brokenBy(isWrong && flaw))
    }
  }
}

function judgePages(world: World, { name, active, changedAt, noticeMs, harm, busyUntil }: Cluster): void {
  const { now } = world.timeline
  const [first] = noticesOf(world)
  if (harm === 'none') {
    const [flapping] = world.calledFlapping
    world.rule(
      'C12 quiet',
      brokenBy((first && `a page says "${first.text}"`) ?? (flapping && `${flapping} was flapping`)),
    )
  } else if (active === undefined && now - changedAt > 2 * noticeMs + ELECTION_MS + PAGED_MS) {
    const isTold = openPages(world).some((page) => namesService(page, name) && /\bactive\b/.test(page.text))
    world.rule('C12 page', brokenBy(!isTold && `no open page says that ${name} has no active endpoint`))
  } else if (active !== undefined && now > busyUntil) {
    const [open] = openPages(world)
    world.rule('C12 end', brokenBy(open && `all is well, but a page is open: "${open.text}"`))
  }
  if (harm !== 'idle') return
  const loud = noticesOf(world).find(
    ({ status, incident }) => status === 'down' && !incident?.services.every(({ isIdle }) => isIdle),
  )
  world.rule('C12 idle', brokenBy(loud && `only passive machines have died, but a page says "${loud.text}"`))
}

/** What no switchover, drain, deploy or restart may show even for a moment. */
function findHarm({ incidents, problems }: StatusBody, { harm }: Cluster): string | undefined {
  if (harm === 'none' && incidents.length > 0) return `has an incident: ${incidents[0]!.reason}`
  const error =
    harm === 'outage' ? undefined : problems.find(({ level, about }) => level === 'error' && about?.services?.length)
  return error && `has the error "${error.message}"`
}

function findUnrest(
  { incidents, problems, services }: StatusBody,
  { name, active, machines }: Cluster,
): string | undefined {
  const { endpoints } = services.find((service) => service.name === name)!
  if (countAlive(endpoints) !== machines.length || endpoints.up !== Number(active !== undefined))
    return `counts ${JSON.stringify(endpoints)}`
  if (active === undefined) return undefined
  const [unrest] = [...incidents.map(({ reason }) => reason), ...problems.map(({ message }) => message)]
  return unrest && `still shows "${unrest}"`
}
