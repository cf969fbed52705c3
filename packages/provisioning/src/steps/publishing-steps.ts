import { FALLBACKS_MAX } from '@windrose/api'
import { formatFirst, formatList } from '@windrose/text'
import { apiOf } from '../folder/addresses.ts'
import type { PublishedMove } from '../folder/changes/change-settings.ts'
import { FLEET_FOLDER, TOKEN_FILE } from '../folder/layout.ts'
import { machineOf } from '../folder/member.ts'
import { parentRecords } from '../folder/parent-records.ts'
import { type FleetFolder, type FolderServer, isServer } from '../folder/read-folder.ts'
import { FLEET_FILE } from '../folder/revision/pulled-header.ts'
import type { PendingWork } from './pending-work.ts'
import { type FleetStep, step, stepFor } from './step.ts'

/* The steps that tell resolvers and operators which servers there are. */

/** Lets the operator's commands use the servers. */
export function operatorAccessSteps(fleet: FleetFolder, work: PendingWork): FleetStep[] {
  if (work.isFounding) return [operatorAccessStep(fleet)]
  const isNeeded =
    (!fleet.isTrial && work.moves.some(({ member, needsApply }) => isServer(member) && needsApply)) ||
    work.readdressing.changes.some(({ member }) => isServer(member))
  return isNeeded ? [step('Name the servers for your commands, here and in your scripts:', exportApis(fleet))] : []
}

/** Returns the step that tells the operator's commands where the servers are, and how to log in. */
export function operatorAccessStep(fleet: FleetFolder): FleetStep {
  const login = `WINDROSE_CA_FILE="$PWD/operator/ca.crt" WINDROSE_TOKEN_FILE="$PWD/${TOKEN_FILE}"`
  return step(
    'On your own computer, in this folder, name the servers for all commands:',
    `${exportApis(fleet)} ${login}`,
  )
}

function exportApis({ servers, sharesNothing }: FleetFolder): string {
  const [first, ...rest] = servers.slice(0, 1 + FALLBACKS_MAX).map((server) => `https://${apiOf(server)}`)
  // A server that shares nothing cannot stand in for another.
  return `export WINDROSE_API="${first}"${sharesNothing ? '' : ` WINDROSE_API_FALLBACKS="${rest.join()}"`}`
}

/** Returns the steps that add joining servers to the zones, and remove leaving ones. */
export function publish({ zone, servers, isTrial }: FleetFolder, work: PendingWork): FleetStep[] {
  const byHand = work.moves.flatMap(({ member, isJoining, zonesByHand }) => {
    const [verb, where] = isJoining ? ['Add', 'to'] : ['Remove', 'from']
    const text = `${verb} the NS record and the addresses of ${member.name}.${zone}. ${where} ${formatList(zonesByHand, Infinity)} yourself: this command could not.`
    return zonesByHand.length === 0 ? [] : step(text)
  })
  const moves = work.moves.filter(({ needsApply }) => needsApply)
  if (moves.length === 0) return byHand
  const reason = formatFirst(
    moves.map(({ member, isJoining }) => `${isJoining ? 'add' : 'remove'} ${machineOf(member)}`),
    4,
  )
  const title = `Change the zones and the list of vantages: ${reason}.`
  if (work.lacksRevisions)
    return [...byHand, step(`${title}\nThe servers take no revisions, so deploy ${FLEET_FOLDER}/ with your own tools.`)]
  const text = `${title}\nFirst make sure that ${FLEET_FOLDER}/ has the changes of your colleagues:`
  const line = `windrose apply ${FLEET_FOLDER}/${FLEET_FILE} --reason "${reason}"`
  if (isTrial) return [...byHand, step(text, `${line} --api http://${apiOf(servers[0]!)} --token-file ${TOKEN_FILE}`)]
  return [
    ...byHand,
    ...stepFor({ kind: 'publish', machines: [work.model ?? servers[0]!], moves, reason }, text, [line]),
  ]
}

/** Returns the steps that change the delegation in the parent zones. */
export function changeParents({ zone, servers }: FleetFolder, moves: readonly PublishedMove[]): FleetStep[] {
  const recordsOf = (apex: string, server: FolderServer): string[] =>
    apex === zone ? parentRecords({ zone, servers: [server] }) : [`${apex}. 300 IN NS ${server.name}.${zone}.`]
  return moves.flatMap(({ member, isJoining, zones }) => {
    if (!isServer(member)) return []
    const [verb, where] = isJoining ? ['Add', 'to'] : ['Remove', 'from']
    return zones.flatMap((apex) => {
      // A successor may have the name of a server that leaves.
      const needed = isJoining ? [] : servers.flatMap((server) => recordsOf(apex, server))
      const records = recordsOf(apex, member).filter((record) => !needed.includes(record))
      const text =
        apex === zone
          ? `${verb} these records ${where} the parent of ${zone}:`
          : `${verb} this record ${where} the parent of ${apex}, if the fleet is delegated there:`
      return records.length === 0 ? [] : step(text, ...records)
    })
  })
}

/** Returns the last step, in which the user verifies the result. */
export function checkResult(fleet: FleetFolder, work: PendingWork): FleetStep[] {
  const { zone, servers, isTrial, sharesNothing } = fleet
  const at = (server: FolderServer): string => (server === servers[0] ? '' : ` --api https://${apiOf(server)}`)
  if (work.isFounding) {
    const checks = sharesNothing
      ? [`windrose check --live ${zone}`, ...servers.map((server) => `windrose status${at(server)}`)]
      : servers.map((server) => `windrose check --production${at(server)}`)
    return [
      step(`Add these records to the parent of ${zone}, unless it has them:`, ...parentRecords(fleet)),
      step(
        `Before you send real traffic, apply ${FLEET_FOLDER}/ if you have edited it. Then check the delegation, and ask each server:`,
        ...checks,
      ),
    ]
  }
  if (isTrial || work.moves.length + work.readdressing.changes.length === 0) return []
  const moved = work.moves.filter(({ member, isJoining }) => isServer(member) || !isJoining)
  const asked = servers.find((server) => moved.some(({ member }) => member === server)) ?? servers[0]!
  return [
    ...(moved.length === 0 && !work.readdressing.changes.some(({ member }) => isServer(member))
      ? []
      : [step('Check the delegation, and what the fleet still lacks:', `windrose check --production${at(asked)}`)]),
    // An older backup would bring back the former keys and Redis users.
    step(`Commit ${FLEET_FOLDER}/. Make a new backup of each server, and of this folder.`),
  ]
}
