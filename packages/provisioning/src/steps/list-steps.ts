import { type Fleet, isServer } from '../folder/read-folder.ts'
import { awaitNew, openPorts, reachNew, setUp } from './joining-steps.ts'
import { replaceSecrets, retireAgent, retireServer } from './leaving-steps.ts'
import { changeGlue, moveOthers, moveOwn, publishAddresses } from './moving-steps.ts'
import { changeParents, checkResult, nameServers, publish } from './publishing-steps.ts'
import type { Step } from './step.ts'
import { restart, tell, tellUnknown, toRestartFor } from './trust-steps.ts'
import { addAuthority, confirmEarlier, install, mergeTokens, renewCertificates, start, update } from './upkeep-steps.ts'
import type { Work } from './work.ts'

/**
 * The steps that bring the machines to what `fleet` records, in the order that loses no query: resolvers learn of a new server when
 * it works, and an old one answers until they have forgotten it.
 */
export function listSteps(fleet: Fleet, work: Work): Step[] {
  const lost = work.leaving.filter(({ isLost }) => isLost)
  const living = work.leaving.filter(({ isLost }) => !isLost)
  const servers = living.filter(({ member }) => isServer(member))
  const agents = living.filter(({ member }) => !isServer(member))
  const urgent = work.moves.filter(({ member }) => lost.some((one) => one.member === member))
  const restarting = [...new Set([...work.outdated, ...toRestartFor([...lost, ...work.trusted])])].filter(
    (one) => !work.readdressing.machines.includes(one) && work.mayRestart(one),
  )
  // A lost machine is replaced before the survivors get a new program.
  const [installsFirst, installsLast] = lost.length === 0 ? [install(work), []] : [[], install(work)]
  return [
    ...lost.flatMap((one) => tell(fleet, one)),
    ...tellUnknown(work),
    ...mergeTokens(work),
    ...lost.map(replaceSecrets),
    ...changeParents(fleet, urgent),
    ...agents.flatMap((one) => retireAgent(fleet, one)),
    ...installsFirst,
    ...addAuthority(work),
    ...openPorts(fleet, work),
    ...work.trusted.flatMap((one) => tell(fleet, one)),
    ...start(work),
    ...moveOwn(work),
    ...setUp(fleet, work),
    ...reachNew(fleet, work),
    ...moveOthers(work),
    ...restart(fleet, restarting),
    ...update(work),
    ...awaitNew(fleet, work),
    ...nameServers(fleet, work),
    ...publishAddresses(work),
    ...changeGlue(fleet, work.readdressing.changes),
    ...publish(fleet, work),
    ...changeParents(
      fleet,
      work.moves.filter((move) => !urgent.includes(move)),
    ),
    ...servers.flatMap((one) => retireServer(fleet, one)),
    ...installsLast,
    ...confirmEarlier(work),
    ...renewCertificates(work),
    ...checkResult(fleet, work),
  ]
}
