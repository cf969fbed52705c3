import { apiOf, storeUrl } from '../folder/addresses.ts'
import { FLEET_FOLDER, TOKEN_FILE } from '../folder/layout.ts'
import type { DesignedServer } from '../folder/member.ts'
import { agentAt } from '../folder/member.ts'
import { parentRecords } from '../folder/parent-records.ts'
import { withPort } from '../folder/read-answers.ts'
import { asFolderServer, fleetMembers } from '../folder/read-folder.ts'
import { FLEET_FILE } from '../folder/revision/pulled-header.ts'
import { trialAgentCommand } from '../steps/joining-steps.ts'
import { listSteps } from '../steps/list-steps.ts'
import { NO_WORK } from '../steps/pending-work.ts'
import { type FleetStep, formatSteps, step } from '../steps/step.ts'
import type { Design } from './design.ts'

/** What to do with the files, as numbered steps. Paths are relative to the folder that has them. */
export function nextSteps(design: Design): string {
  return formatSteps(design.servers.length === 0 ? alone(design) : design.isTrial ? trial(design) : production(design))
}

function alone(design: Design): FleetStep[] {
  const { zone, sites } = design
  return [
    step(
      'Start the server, and ask it from another terminal:',
      'windrose serve',
      `windrose query www.${zone}`,
      'windrose status',
    ),
    step(
      'For production, run init again in another folder, with two name servers at different sites:',
      `windrose init ... --servers ${sites[0]!.name}=192.0.2.53,${sites[1]?.name ?? 'ns2@elsewhere'}=198.51.100.53`,
    ),
    step(
      `Then add these records to the parent of ${zone}, with the addresses of your name servers:`,
      ...parentRecords(design),
    ),
  ]
}

function trial(design: Design): FleetStep[] {
  const { zone, servers, stores, agents } = design
  const { address, port } = servers[0]!.addresses[0]!
  return [
    step(
      'All servers have loopback addresses. Start each of these in a terminal of its own:',
      ...stores.map(({ name }) => `redis-server ${name}/redis/redis-windrose.conf`),
      ...servers.map(({ name }) => `windrose serve -c ${name}/windrose/windrose.yaml`),
      ...agents.map((vantage) => trialAgentCommand(vantage, stores.map(storeUrl))),
    ),
    step(
      'Ask the first server:',
      `windrose query www.${zone} --server ${withPort(address, port)}`,
      `windrose status --api http://${apiOf(servers[0]!)}`,
    ),
    change(design, (server) => ` --api http://${apiOf(server)} --token-file ${TOKEN_FILE}`),
    step(`With real addresses, you would add these records to the parent of ${zone}:`, ...parentRecords(design)),
  ]
}

function production(design: Design): FleetStep[] {
  const servers = design.servers.map((server) =>
    asFolderServer({ ...server, hasStore: design.stores.includes(server) }),
  )
  const fleet = {
    ...design,
    dir: '.',
    servers,
    agents: design.agents.map(agentAt),
    otherStores: [],
    withoutAdministrator: [],
    sharesNothing: design.stores.length === 0,
  }
  return [
    ...listSteps(fleet, { ...NO_WORK, isFounding: true, bare: fleetMembers(fleet) }),
    change(design, (server) => (server === design.servers[0] ? '' : ` --api https://${apiOf(server)}`)),
  ]
}

function change({ servers, stores }: Design, optionsFor: (server: DesignedServer) => string): FleetStep {
  const file = `${FLEET_FOLDER}/${FLEET_FILE}`
  return step(
    `Keep ${FLEET_FOLDER}/ in git. Later, to change sites, services or records, edit the files in it, and then:`,
    `windrose check ${file}`,
    ...(stores.length > 0 ? servers.slice(0, 1) : servers).map(
      (server) => `windrose apply ${file}${optionsFor(server)}`,
    ),
  )
}
