import { type FleetFolder, isServer } from '../folder/read-folder.ts'
import { awaitNew, openPorts, reachNew, setUp } from './joining-steps.ts'
import { replaceSecrets, retireAgent, retireServer } from './leaving-steps.ts'
import { addressPublicationSteps, changeGlue, moveOthers, moveOwn } from './moving-steps.ts'
import type { PendingWork } from './pending-work.ts'
import { changeParents, checkResult, operatorAccessSteps, publish } from './publishing-steps.ts'
import type { FleetStep } from './step.ts'
import { membershipUpdateSteps, restart, toRestartFor, unmanagedUpdateSteps } from './trust-steps.ts'
import {
  addAuthority,
  confirmEarlier,
  install,
  renewCertificates,
  start,
  tokenMergeSteps,
  update,
} from './upkeep-steps.ts'

/**
 * The steps that bring the machines to what `fleet` records, in the order that loses no query: resolvers learn of a new server when
 * it works, and an old one answers until they have forgotten it.
 */
export function listSteps(fleet: FleetFolder, work: PendingWork): FleetStep[] {
  const lost = work.leaving.filter(({ isLost }) => isLost)
  const living = work.leaving.filter(({ isLost }) => !isLost)
  const servers = living.filter(({ member }) => isServer(member))
  const agents = living.filter(({ member }) => !isServer(member))
  const urgent = work.moves.filter(({ member }) => lost.some((leaver) => leaver.member === member))
  const restarting = [...new Set([...work.outdated, ...toRestartFor([...lost, ...work.trusted])])].filter(
    (machine) => !work.readdressing.machines.includes(machine) && work.mayRestart(machine),
  )
  // A lost machine is replaced before the survivors get a new program.
  const [installsFirst, installsLast] = lost.length === 0 ? [install(work), []] : [[], install(work)]
  return [
    ...lost.flatMap((leaver) => membershipUpdateSteps(fleet, leaver)),
    ...unmanagedUpdateSteps(work),
    ...tokenMergeSteps(work),
    ...lost.map(replaceSecrets),
    ...changeParents(fleet, urgent),
    ...agents.flatMap((agent) => retireAgent(fleet, agent)),
    ...installsFirst,
    ...addAuthority(work),
    ...openPorts(fleet, work),
    ...work.trusted.flatMap((update) => membershipUpdateSteps(fleet, update)),
    ...start(work),
    ...moveOwn(work),
    ...setUp(fleet, work),
    ...reachNew(fleet, work),
    ...moveOthers(work),
    ...restart(fleet, restarting),
    ...update(work),
    ...awaitNew(fleet, work),
    ...operatorAccessSteps(fleet, work),
    ...addressPublicationSteps(work),
    ...changeGlue(fleet, work.readdressing.changes),
    ...publish(fleet, work),
    ...changeParents(
      fleet,
      work.moves.filter((move) => !urgent.includes(move)),
    ),
    ...servers.flatMap((server) => retireServer(fleet, server)),
    ...installsLast,
    ...confirmEarlier(work),
    ...renewCertificates(work),
    ...checkResult(fleet, work),
  ]
}
