import type { StatusBody } from '@windrose/api'
import { CommandFailure } from '@windrose/terminal'
import { type FleetFolder, isServer } from '../folder/read-folder.ts'
import { readStatus } from '../remote/inspect-machine.ts'
import type { SyncFindings } from './findings.ts'
import type { MemberPlan } from './plan-members.ts'
import type { FleetMachine, SeenMachine } from './survey.ts'
import { untilBack } from './until-back.ts'

/* A restart can fail, so the only server that answers keeps running. A fleet with one server has no choice, and is the exception. */

/** A server that is not ready may still answer, unless the machine has none of its addresses. */
function isAnswering(status: StatusBody | undefined): boolean {
  return status !== undefined && (status.ready || !status.waitingFor.some((text) => text.startsWith('DNS:')))
}

/** Behind NAT, a server does not notice that its public address has changed. ssh has reached it at the new one, which no resolver knows yet. */
function hasLostAddress({ member, moving }: FleetMachine): boolean {
  const present = Object.values(moving?.outer ?? {})
  return (
    moving !== undefined &&
    isServer(member) &&
    member.addresses.every((listener) => listener.private !== undefined && present.includes(listener.address))
  )
}

/** A firewall or a lost route hides a server that runs well. */
function isHidden({ member }: FleetMachine, serving: readonly SeenMachine[]): boolean {
  const problems = serving.flatMap(({ state }) => state.status?.problems ?? [])
  const lost = problems.flatMap(({ kind, subject }) => (kind === 'name_server_unreachable' ? subject : []))
  return isServer(member) && member.addresses.every(({ address }) => lost.includes(address))
}

/** Whether the machine is a server, and the fleet has another one. */
export function hasOtherServer({ servers }: FleetFolder, { member }: FleetMachine): boolean {
  return isServer(member) && servers.some((server) => server !== member)
}

/** Returns a test that also reports the server that it refuses, once. A server that this run sets up answers in time. */
export function guardLastServer(
  { serving, bare }: MemberPlan,
  { fleet, findings }: { readonly fleet: FleetFolder; readonly findings: SyncFindings },
): (machine: Pick<FleetMachine, 'member'>) => boolean {
  const answering = [
    ...serving.filter((server) => isAnswering(server.state.status) && !isHidden(server, serving)),
    ...bare.filter(({ member }) => isServer(member)),
  ]
  const last = answering.length === 1 && hasOtherServer(fleet, answering[0]!) ? answering[0] : undefined
  let isReported = false
  return ({ member }) => {
    if (member !== last?.member || hasLostAddress(last)) return true
    if (!isReported)
      findings.block(
        `${last.name} is not restarted yet, because no other server answers. First repair or remove the others`,
      )
    isReported = true
    return false
  }
}

/** The plan has counted on another server, which may have failed since, or may not have come up. Rejects with a CommandFailure. */
export async function awaitRelief(machine: SeenMachine, all: readonly SeenMachine[], waitMs: number): Promise<void> {
  if (hasLostAddress(machine)) return
  const others = all.filter((other) => other !== machine && isServer(other.member))
  const findFaults = async (): Promise<string[]> => {
    for (const { state } of others) if (isAnswering(await readStatus(state.shell))) return []
    return isAnswering(await readStatus(machine.state.shell)) ? ['no other server answers'] : []
  }
  await untilBack(findFaults, 0, waitMs).catch(() => {
    throw new CommandFailure('it is not restarted, because no other server answers')
  })
}
