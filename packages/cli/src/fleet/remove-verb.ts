import { existsSync, renameSync } from 'node:fs'
import { join } from 'node:path'
import { replaceFileSync } from '@windrose/system'
import { printList } from '@windrose/text'
import { FLEET_FILE } from '../config/pulled-header.ts'
import { CommandFailure } from '../exit-code.ts'
import { machineOf } from '../init/member.ts'
import { printSteps, type Step } from '../init/next-steps.ts'
import { FLEET_FOLDER, parentRecords } from '../init/print-configuration.ts'
import type { InputOf } from '../verbs/define-verb.ts'
import type { FLEET_REMOVE } from '../verbs/fleet.ts'
import { changeFolder, type FolderChange } from './change-folder.ts'
import type { Change } from './change-machine.ts'
import { type Fleet, type FolderServer, readFolder, storesOfInit } from './read-folder.ts'
import {
  applyCommand,
  backUp,
  editByHand,
  exportServers,
  onEach,
  report,
  restartForStore,
  STEPS_FILE,
  tellOthers,
} from './steps.ts'

/** `windrose fleet remove`. The machine's folder is renamed, so that no key is lost by a slip. */
export function removeMachine({ machine: name, dir, json }: InputOf<typeof FLEET_REMOVE>): void {
  const fleet = readFolder(dir)
  const members = [...fleet.servers, ...fleet.agents]
  const member = members.find((one) => machineOf(one) === name)
  if (member === undefined)
    throw new CommandFailure(
      `no machine ${JSON.stringify(name.slice(0, 100))} in ${dir}: it has ${printList(members.map(machineOf))}`,
    )
  const server = fleet.servers.find((one) => one === member)
  const others = {
    ...fleet,
    servers: fleet.servers.filter((one) => one !== member),
    agents: fleet.agents.filter((one) => one !== member),
  }
  if (others.servers.length === 0) throw new CommandFailure(`${name} is the only server: add another first`)
  if (
    server?.store !== undefined &&
    others.otherStores.length === 0 &&
    others.servers.every(({ store }) => store === undefined)
  )
    throw new CommandFailure(`${name} has the only store: first run "windrose fleet add --server SITE=ADDRESS --store"`)

  const change = { member, store: server?.store }
  const changed = changeFolder(others, change, server)
  const steps = [
    preface(others, name),
    ...(server === undefined ? agentSteps(others, change, changed) : serverSteps(others, change, server, changed)),
  ]
  let kept = `${name}.removed`
  for (let i = 2; existsSync(join(dir, kept)); i++) kept = `${name}.removed-${i}`
  changed.edits.write()
  replaceFileSync(join(dir, name, STEPS_FILE), `${printSteps(steps)}\n`)
  renameSync(join(dir, name), join(dir, kept))
  const written = [join(dir, kept, STEPS_FILE)]
  report(fleet, json, { headline: `Renamed ${name}/ to ${kept}/`, written, changed: changed.edits.files, steps })
}

/** The server answers until no resolver asks it. */
function serverSteps(others: Fleet, change: Change, server: FolderServer, changed: FolderChange): Step[] {
  const [{ name, store }, { zone }] = [server, others]
  const secrets = ['DNSSEC keys', 'TSIG keys', 'cookie secrets', 'the files of checks', 'the URLs of receivers']
  if (store !== undefined) secrets.push('all Redis passwords')
  return [
    ...exportServers(others, others.servers),
    [`Remove these records from the parent of ${zone}:`, ...parentRecords({ zone, servers: [server] })],
    ...changed.zones
      .slice(1)
      .map((one): Step => [`Remove this record from the parent of ${one}:`, `${one}. 300 IN NS ${name}.${zone}.`]),
    ...editByHand(others, change, changed),
    [`Take ${name} out of the zone, and commit ${FLEET_FOLDER}/:`, applyCommand(others, `remove ${name}`)],
    [
      `Wait until resolvers have forgotten ${name}: the longer TTL of the NS records in the parent and in the zone.\n` +
        '   Meanwhile, send pushes, leases and DNS updates to the other servers.',
    ],
    stop(others, name, 'windrose'),
    ...tellOthers(others, change),
    ...restartForStore(others, change),
    ...(store === undefined ? [] : [stop(others, name, 'redis-server@windrose')]),
    [`Erase its disk. If you cannot, replace ${printList(secrets, Infinity)}.`],
    ...checkRest(others),
    ...backUp(others),
  ]
}

function agentSteps(others: Fleet, change: Change, { edits }: FolderChange): Step[] {
  const name = machineOf(change.member)
  const apply: Step = [
    `Apply the list of vantages, and commit ${FLEET_FOLDER}/:`,
    applyCommand(others, `remove ${name}`),
  ]
  return [
    stop(others, name, 'windrose-agent'),
    ...tellOthers(others, change),
    ...(edits.files.includes(join(others.dir, FLEET_FOLDER, FLEET_FILE)) ? [apply] : []),
    ...checkRest(others),
    ...backUp(others),
  ]
}

/** What to know before the first step. */
function preface(others: Fleet, name: string): Step {
  const counts = [
    ['two servers', others.servers.length < 2],
    ['two stores', storesOfInit(others).length + others.otherStores.length < 2],
    ['three vantages', new Set([...others.servers, ...others.agents].map(({ vantage }) => vantage)).size < 3],
  ] as const
  const lacking = counts.flatMap(([what, isLacking]) => (isLacking ? what : []))
  const warning = `\n   Warning: production needs ${printList(lacking)}, and fewer will remain. If you can, first add a machine.`
  return [
    `If ${name} is lost or stolen, begin with the step that runs "windrose fleet distrust", and the restarts after it.${lacking.length > 0 ? warning : ''}`,
  ]
}

function stop({ isTrial }: Fleet, name: string, unit: string): Step {
  const what = unit.startsWith('redis') ? `the store of ${name}` : name
  return isTrial
    ? [`Stop ${what}.`]
    : [`Stop ${what}, if it still runs:`, onEach([name], `systemctl disable --now ${unit}`)]
}

function checkRest({ isTrial }: Fleet): Step[] {
  return isTrial
    ? []
    : [['Ask whether the remaining servers, stores and vantages are enough:', 'windrose check --production']]
}
