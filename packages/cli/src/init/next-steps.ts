import { FALLBACKS_MAX } from '../client/api-addresses.ts'
import { FLEET_FILE } from '../config/pulled-header.ts'
import type { Design } from './design.ts'
import { agentOptions } from './machine-files.ts'
import { agentAt, machineOf } from './member.ts'
import {
  API_PORT,
  apiOf,
  FLEET_FOLDER,
  METRICS_PORT,
  parentRecords,
  STORE_PORT,
  storeUrl,
} from './print-configuration.ts'
import { withPort } from './read-answers.ts'

/** What to do with the files, as numbered steps. Paths are relative to the folder that has them. */
export function nextSteps(design: Design): string {
  return printSteps(design.servers.length === 0 ? alone(design) : design.isTrial ? trial(design) : production(design))
}

export function printSteps(steps: readonly Step[]): string {
  return steps
    .map(([text, ...lines], i) => [`${i + 1}. ${text}`, ...lines.map((line) => `     ${line}`)].join('\n'))
    .join('\n\n')
}

/** A sentence, and the lines to type or paste. */
export type Step = readonly [string, ...string[]]

function alone(design: Design): Step[] {
  const { zone, sites } = design
  return [
    [
      'Start the server, and ask it from another terminal:',
      'windrose serve',
      `windrose query www.${zone}`,
      'windrose status',
    ],
    [
      'For production, run init again in another folder, with two name servers at different sites:',
      `windrose init ... --servers ${sites[0]!.name}=192.0.2.53,${sites[1]?.name ?? 'ns2@elsewhere'}=198.51.100.53`,
    ],
    [
      `Then add these records to the parent of ${zone}, with the addresses of your name servers:`,
      ...parentRecords(design),
    ],
  ]
}

function trial(design: Design): Step[] {
  const { zone, servers, stores, agents } = design
  const { address, port } = servers[0]!.addresses[0]!
  return [
    [
      'All servers have loopback addresses. Start each of these in a terminal of its own:',
      ...stores.map(({ name }) => `redis-server ${name}/redis/redis-windrose.conf`),
      ...servers.map(({ name }) => `windrose serve -c ${name}/windrose/windrose.yaml`),
      ...agents.map((vantage) => trialAgentCommand(vantage, stores.map(storeUrl))),
    ],
    [
      'Ask the first server:',
      `windrose query www.${zone} --server ${withPort(address, port)}`,
      `windrose status --api http://${apiOf(servers[0]!)}`,
    ],
    change(`--api http://${apiOf(servers[0]!)}`, `--token-file ${TOKEN_FILE}`),
    [`With real addresses, you would add these records to the parent of ${zone}:`, ...parentRecords(design)],
  ]
}

export function trialAgentCommand(vantage: string, stores: readonly string[]): string {
  const folder = `${machineOf(agentAt(vantage))}/windrose`
  return `windrose agent ${agentOptions(vantage, stores, folder)} --state-dir ${folder}/state --no-control`
}

function production(design: Design): Step[] {
  const { zone, servers, stores, agents } = design
  const names = (some: Design['servers']): string => some.map(({ name }) => name).join(', ')
  const ports = [...new Set(servers.flatMap(({ addresses }) => addresses.map(({ port }) => port)))].join(', ')
  const install = 'install -o windrose -g windrose -m 600 windrose/* /etc/windrose/'
  const fallbacks = servers.slice(1, 1 + FALLBACKS_MAX).map((server) => `https://${apiOf(server)}`)
  const onAgents: Step = [
    `On each agent (${agents.map(agentAt).map(machineOf).join(', ')}):`,
    install,
    'install -m 644 windrose-agent /etc/default/',
    'systemctl disable --now windrose',
    'systemctl enable --now windrose-agent',
  ]
  return [
    [
      'Copy each folder to its own machine, and to no other. Keep operator/ and gslb/ for yourself.\n' +
        "   The commands below run there as root, in that folder, and are for windrose's Debian package.",
    ],
    [
      `Open port ${ports} (UDP and TCP) to everybody, ${STORE_PORT} to your servers and agents, ${API_PORT} to operators,\n` +
        `   and ${METRICS_PORT} only to Prometheus: the metrics need no token.`,
    ],
    [
      `On each machine with a store (${names(stores)}):`,
      'apt install redis-server',
      'install -o redis -g redis -m 600 redis/* /etc/redis/',
      'systemctl enable --now redis-server@windrose',
    ],
    [`On each name server (${names(servers)}):`, install, 'systemctl restart windrose'],
    ...(agents.length > 0 ? [onAgents] : []),
    [
      'On your own computer, in this folder, name the servers for all commands. See that every server and store is listed:',
      `export WINDROSE_API=https://${apiOf(servers[0]!)}`,
      `export WINDROSE_API_FALLBACKS="${fallbacks.join(',')}"`,
      'export WINDROSE_CA_FILE="$PWD/operator/ca.crt"',
      `export WINDROSE_TOKEN_FILE="$PWD/${TOKEN_FILE}"`,
      'windrose status --all',
    ],
    [`Add these records to the parent of ${zone}:`, ...parentRecords(design)],
    change(),
    [
      'Before you send real traffic, ask each server what is still missing. This also checks the delegation:',
      'windrose check --production',
      ...servers.slice(1).map((server) => `windrose check --production --api https://${apiOf(server)}`),
    ],
  ]
}

export const TOKEN_FILE = 'operator/admin.token'

function change(...options: readonly string[]): Step {
  const file = `${FLEET_FOLDER}/${FLEET_FILE}`
  return [
    `Keep ${FLEET_FOLDER}/ in git. To change sites, services or records, edit the files in it, and then:`,
    `windrose check ${file}`,
    ['windrose apply', file, ...options].join(' '),
  ]
}
