import { resolve } from 'node:path'
import { printPublicKey, withoutPassword, writerKey } from '@windrose/system'
import { printList } from '@windrose/text'
import { FALLBACKS_MAX } from '../client/api-addresses.ts'
import { FLEET_FILE } from '../config/pulled-header.ts'
import { machineOf } from '../init/member.ts'
import { printSteps, type Step, TOKEN_FILE } from '../init/next-steps.ts'
import { apiOf, FLEET_FOLDER } from '../init/print-configuration.ts'
import { print, printJson } from '../output.ts'
import type { Change } from './change-machine.ts'
import type { Fleet, FolderServer } from './read-folder.ts'

/*
 * The steps that adding and removing a machine have in common. `others` is the fleet without that machine. A list is empty where a
 * fleet does not need the step.
 */

/** Tells the other machines, and their stores. */
export function tellOthers(others: Fleet, { member, joins, store }: Change): Step[] {
  const name = machineOf(member)
  const command = [
    `windrose fleet ${joins === undefined ? 'distrust' : 'trust'} ${writerKey(member)}`,
    ...(joins === undefined ? [] : [`--key ${printPublicKey(joins.publicKey)} --password-hash ${joins.passwordHash}`]),
    ...(store === undefined ? [] : [`--store '${store}'`]),
  ].join(' ')
  const machines = [...others.servers, ...others.agents].map(machineOf)
  const stores = others.servers.flatMap((one) => (one.store === undefined ? [] : one.name))
  const old = others.withoutAdministrator.filter((one) => stores.includes(one))
  const tell: Step = [
    joins === undefined
      ? `Remove the key and the Redis user of ${name}:`
      : `Give the others the key and the Redis user of ${name}:`,
    others.isTrial
      ? `for machine in ${stores.filter((one) => !old.includes(one)).join(' ')}; do ${command} --dir $machine; done`
      : onEach(machines, store === undefined ? command : `"${command}"`),
  ]
  const restart: Step = others.isTrial
    ? [`Restart the stores of ${printList(old)} in turn. They had no administrator, so they need it this once.`]
    : [
        'These stores had no administrator. Restart them this once, in turn:',
        onEach(old, '"systemctl restart redis-server@windrose && sleep 10"'),
      ]
  const urls = printList(others.otherStores.map(withoutPassword))
  const acl = `windrose store acl ${member.kind === 'agent' ? `--agent ${member.vantage}/${member.name} ` : ''}--password-file ${name}/windrose/redis.password`
  const foreign: Step = [
    joins === undefined
      ? `Remove its password from ${urls}.`
      : `Give it a login at ${urls}. "${acl}" prints the rules.`,
  ]
  return [tell, ...(old.length > 0 ? [restart] : []), ...(others.otherStores.length > 0 ? [foreign] : [])]
}

/** Servers and agents read the list of stores only when they start. */
export function restartForStore({ servers, agents, isTrial }: Fleet, { store }: Change): Step[] {
  if (store === undefined) return []
  if (isTrial) return [['Restart the other servers and agents in turn, with the new list of stores.']]
  const restarts = agents.length === 0 ? [] : [onEach(agents.map(machineOf), 'systemctl restart windrose-agent')]
  return [
    [
      'Let the others use the new list of stores. No query is lost:',
      onEach(servers.map(machineOf), 'windrose upgrade'),
      ...restarts,
    ],
  ]
}

/** Lets the operator's commands use these servers. */
export function nameServers({ isTrial }: Fleet, servers: readonly FolderServer[]): Step[] {
  const [first, ...rest] = servers.slice(0, 1 + FALLBACKS_MAX).map((server) => `https://${apiOf(server)}`)
  const line = `export WINDROSE_API="${first}" WINDROSE_API_FALLBACKS="${rest.join()}"`
  return isTrial ? [] : [['Name the servers for your commands, here and in your scripts:', line]]
}

export function applyCommand({ servers, isTrial }: Fleet, reason: string): string {
  const options = isTrial ? ` --api http://${apiOf(servers[0]!)} --token-file ${TOKEN_FILE}` : ''
  return `windrose apply ${FLEET_FOLDER}/${FLEET_FILE} --reason "${reason}"${options}`
}

export function onEach(machines: readonly string[], command: string): string {
  if (machines.length === 1) return `ssh root@${machines[0]} ${command}`
  return `for machine in ${machines.join(' ')}; do ssh root@$machine ${command} || break; done`
}

/** In the folder of the machine that was added or removed. */
export const STEPS_FILE = 'NEXT-STEPS.txt'

interface Done {
  readonly headline: string
  readonly written: readonly string[]
  readonly changed: readonly string[]
  readonly steps: readonly Step[]
}

export function report({ dir }: Fleet, isJson: boolean | undefined, { headline, written, changed, steps }: Done): void {
  if (isJson) {
    printJson({
      files: written,
      changed,
      steps: steps.map(([text, ...lines]) => ({ text: text.replaceAll(/\n +/g, ' '), lines })),
    })
    return
  }
  print(`${headline}, and changed:\n${changed.map((file) => `  ${file}`).join('\n')}`)
  print(
    `\nThe running fleet is still as it was. Next steps${resolve(dir) === process.cwd() ? '' : `, in ${dir}`}:\n\n${printSteps(steps)}`,
  )
}
