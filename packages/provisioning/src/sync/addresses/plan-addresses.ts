import { asFailure } from '@windrose/terminal'
import { formatList } from '@windrose/text'
import { readAddressChanges, unpublishedAddresses } from '../../folder/address-change.ts'
import { takesRevisions } from '../../folder/edits/edits.ts'
import { Unit } from '../../folder/machine-folder.ts'
import { type FleetFolder, isServer } from '../../folder/read-folder.ts'
import type { Readdressing } from '../../steps/pending-work.ts'
import type { SyncFindings } from '../findings.ts'
import type { MemberPlan } from '../plan-members.ts'
import { editAddresses, fetchRevision } from '../revision.ts'
import type { FleetMachine, SeenMachine } from '../survey.ts'
import { listKept, listMovedFiles } from './list-moved-files.ts'

/** Finds where the former addresses still stand. Nobody learns a new address of a server that this run cannot change. */
export async function planAddresses(
  plan: MemberPlan,
  { fleet, findings }: { readonly fleet: FleetFolder; readonly findings: SyncFindings },
  mayRestart: (machine: SeenMachine) => boolean,
): Promise<Readdressing> {
  const { serving, bare, model } = plan
  const recorded = readAddressChanges(fleet)
  const changes = recorded.filter(({ member }) => {
    const machine = serving.find((seen) => seen.member === member)
    if (machine === undefined) return !isServer(member) || bare.some((seen) => seen.member === member)
    return listMovedFiles(machine, recorded).size === 0 || mayRestart(machine)
  })
  const isHeld = ({ member }: FleetMachine): boolean =>
    recorded.some((change) => change.member === member && !changes.includes(change))
  // Another machine that has stopped may need a repair, which comes after the move.
  const canMove = (machine: SeenMachine): boolean =>
    machine.moving === undefined ? machine.state.activeUnits.includes(Unit[machine.member.kind]) : !isHeld(machine)
  const due = serving.filter((machine) => canMove(machine) && listMovedFiles(machine, changes).size > 0)
  // The server that has moved answers again before another one restarts.
  const hasRelief = due.some(({ member, moving }) => isServer(member) && moving !== undefined)
  const machines = due.filter((machine) => hasRelief || mayRestart(machine)).map(({ member }) => member)
  for (const machine of serving.filter((seen) => !isHeld(seen) && listKept(seen).length > 0))
    findings.notes.push(
      `${machine.name} also answers on ${formatList(listKept(machine))}. When resolvers have forgotten that address, take it off the machine, and run this again`,
    )
  for (const { name } of bare.filter(({ moving }) => moving !== undefined))
    findings.notes.push(
      `the machine at the new address of ${name} is empty, so it is set up with the keys of ${name}. If the former machine still runs, first stop it there with "apt purge windrose"`,
    )

  const addresses = unpublishedAddresses(changes)
  const asked = fleet.sharesNothing ? serving.filter(({ state }) => state.status) : model === undefined ? [] : [model]
  const publishers = []
  let isPublished = asked.length >= (fleet.sharesNothing ? fleet.servers.length : 1)
  for (const { name, member, state } of changes.length === 0 ? [] : asked) {
    if (!takesRevisions(state.settings)) continue
    try {
      if (editAddresses(await fetchRevision(state.shell), addresses).size > 0) publishers.push(member)
    } catch (error) {
      isPublished = false
      findings.block(`the pools and the records stay as they are: on ${name}, ${asFailure(error).message}`)
    }
  }
  return { changes, machines, publishers, isPublished: isPublished && publishers.length === 0 }
}
