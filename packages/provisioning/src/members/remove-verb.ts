import { existsSync, renameSync } from 'node:fs'
import { basename, join } from 'node:path'
import { replaceFileSync } from '@windrose/system'
import { CommandFailure } from '@windrose/terminal'
import { formatList } from '@windrose/text'
import { changeFolder } from '../folder/changes/change-folder.ts'
import { derive } from '../folder/derived/derive.ts'
import { STEPS_FILE } from '../folder/layout.ts'
import { type FiledMember, readLeavers, recordLeaver } from '../folder/leavers.ts'
import { machineOf } from '../folder/member.ts'
import { type FleetFolder, fleetMembers, readChangeableFolder, storesOfInit } from '../folder/read-folder.ts'
import { listSteps } from '../steps/list-steps.ts'
import { NO_WORK } from '../steps/pending-work.ts'
import { printVerbResult } from '../steps/report.ts'
import { type FleetStep, formatSteps, step } from '../steps/step.ts'

interface RemoveInput {
  readonly dir: string
  readonly machine: string
  readonly lost?: boolean
  readonly json?: boolean
}

/** `windrose fleet remove`. The machine's folder is renamed, so that no key is lost by a slip. */
export function removeMachine({ machine, dir, lost = false, json }: RemoveInput): void {
  const fleet = readChangeableFolder(dir)
  const { member, folder } = findMachine(fleet, machine, lost)
  const name = machineOf(member)
  if (basename(folder) !== name && fleetMembers(fleet).some((candidate) => machineOf(candidate) === name)) {
    // The files and the printed steps go by the name, which its successor has now.
    recordLeaver({ member, folder }, fleet.zone, true)
    const steps = [step('Distrust it:', 'windrose fleet sync')]
    printVerbResult(fleet, json, { headline: `Recorded the former ${name} as lost`, written: [], changed: [], steps })
    return
  }
  const others = {
    ...fleet,
    servers: fleet.servers.filter((server) => server !== member),
    agents: fleet.agents.filter((agent) => agent !== member),
  }
  if (others.servers.length === 0) throw new CommandFailure(`${name} is the only server: add another first`)
  if (member.store !== undefined && others.otherStores.length + storesOfInit(others).length === 0)
    throw new CommandFailure(`${name} has the only store: first run "windrose fleet add --server SITE=ADDRESS --store"`)

  // After an earlier removal, another server may have its address.
  const change = { member, store: storesOfInit(others).includes(member.store ?? '') ? undefined : member.store }
  const changed = changeFolder(others, change, member)
  const leaving = { member, change, machines: fleetMembers(others), isLost: lost, isRunning: !lost, mustWait: true }
  const hints = warnOfRest(others, name, lost)
  const steps = [...hints, ...listSteps(others, { ...NO_WORK, leaving: [leaving], moves: [changed.move] })]
  let kept = basename(folder) === name ? `${folder}.removed` : folder
  for (let i = 2; kept !== folder && existsSync(kept); i++) kept = `${folder}.removed-${i}`
  changed.write()
  recordLeaver({ member, folder }, fleet.zone, lost)
  replaceFileSync(join(folder, STEPS_FILE), `${formatSteps(steps)}\n`)
  renameSync(folder, kept)
  derive(others)
  const filed = { file: `${basename(kept)}/${STEPS_FILE}`, hints }
  const headline = kept === folder ? `Recorded ${name} as lost` : `Renamed ${name}/ to ${basename(kept)}/`
  printVerbResult(fleet, json, { headline, written: [join(kept, STEPS_FILE)], changed: changed.files, steps, filed })
}

/** A machine may turn out to be lost after it was removed. */
function findMachine(fleet: FleetFolder, name: string, isLost: boolean): FiledMember {
  const members = fleetMembers(fleet).map((member) => ({ member, folder: join(fleet.dir, machineOf(member)) }))
  const isNamed = ({ member, folder }: FiledMember): boolean => [machineOf(member), basename(folder)].includes(name)
  const found = members.find(isNamed) ?? (isLost ? readLeavers(fleet.dir).findLast(isNamed) : undefined)
  if (found !== undefined) return found
  throw new CommandFailure(
    `no machine ${JSON.stringify(name.slice(0, 100))} in ${fleet.dir}: it has ${formatList(fleetMembers(fleet).map(machineOf))}`,
  )
}

/** What to know before the first step. */
function warnOfRest(others: FleetFolder, name: string, isLost: boolean): FleetStep[] {
  const counts = [
    ['two servers', others.servers.length < 2],
    ['two stores', storesOfInit(others).length + others.otherStores.length < 2],
    ['three vantages', new Set(fleetMembers(others).map(({ vantage }) => vantage)).size < 3],
  ] as const
  const lacking = counts.flatMap(([what, isLacking]) => (isLacking ? what : []))
  const lines = [
    ...(isLost ? [] : [`If ${name} is dead or stolen, run "windrose fleet remove ${name} --lost" first.`]),
    ...(lacking.length === 0
      ? []
      : [`Production needs ${formatList(lacking)}, and fewer will remain. Add a machine with "windrose fleet add".`]),
  ]
  return lines.length === 0 ? [] : [step(lines.join('\n'))]
}
