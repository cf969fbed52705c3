import type { StatusBody } from '@windrose/api'
import { CommandFailure } from '@windrose/terminal'
import { type Fleet, isServer } from '../folder/read-folder.ts'
import { readStatus } from '../remote/look.ts'
import type { Findings } from './findings.ts'
import type { MemberPlan } from './plan-members.ts'
import type { Machine, SeenMachine } from './survey.ts'
import { untilBack } from './until-back.ts'

/* A restart can fail, so the only server that answers keeps running. A fleet with one server has no choice, and is the exception. */

/** A server that is not ready may still answer, unless the machine has none of its addresses. */
function isAnswering(status: StatusBody | undefined): boolean {
  return status !== undefined && (status.ready || !status.waitingFor.some((text) => text.startsWith('DNS:')))
}

export function hasOtherServer({ servers }: Fleet, { member }: Machine): boolean {
  return isServer(member) && servers.some((one) => one !== member)
}

/** Returns a test that also reports the server that it refuses, once. A server that this run sets up answers in time. */
export function guardLastServer(
  { serving, bare }: MemberPlan,
  { fleet, findings }: { readonly fleet: Fleet; readonly findings: Findings },
): (machine: Pick<Machine, 'member'>) => boolean {
  const answering = [
    ...serving.filter(({ sight }) => isAnswering(sight.status)),
    ...bare.filter(({ member }) => isServer(member)),
  ]
  const last = answering.length === 1 && hasOtherServer(fleet, answering[0]!) ? answering[0] : undefined
  let isReported = false
  return ({ member }) => {
    if (member !== last?.member) return true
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
  const others = all.filter((one) => one !== machine && isServer(one.member))
  const look = async (): Promise<string[]> => {
    for (const { sight } of others) if (isAnswering(await readStatus(sight.shell))) return []
    return isAnswering(await readStatus(machine.sight.shell)) ? ['no other server answers'] : []
  }
  await untilBack(look, 0, waitMs).catch(() => {
    throw new CommandFailure('it is not restarted, because no other server answers')
  })
}
