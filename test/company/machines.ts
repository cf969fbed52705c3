/** Sets up the machines of the company in a lab. */
import { cpSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { stringify } from 'yaml'
import { PARENT, RESOLVER } from '../manual/lab/internet.ts'
import type { Lab } from '../manual/lab/lab.ts'
import { EXAMPLE, joinTeams, SITES, TEAMS, ZONE } from './inventory.ts'

/** The resolver of the clients. Unlike the lab's BIND, it passes on their subnets. */
export const UNBOUND = '203.0.113.3'
/** Each server posts its notifications to a path with its name at this host. */
export const PAGER = 'pager.example.com'

/** Starts the machines, with IPv6 between the name servers and the router, which has the addresses of all endpoints. */
export async function bootMachines(lab: Lab): Promise<void> {
  await lab.boot({ resolver: UNBOUND, ...Object.fromEntries(SITES.map(({ server, ipv4 }) => [server, ipv4])) })
  const internet = lab.on('internet')
  await internet.run(
    `echo 1 | tee /proc/sys/net/ipv{4,6}/ip_nonlocal_bind && ip route add local 2001:db8::/32 dev lo table main`,
  )
  for (const { server, ipv6 } of SITES) {
    await internet.run(`ip address add fe80::1/64 dev ${server} nodad && ip route add ${ipv6} dev ${server}`)
    await lab.on(server).run(`ip address add ${ipv6} dev eth0 nodad && ip -6 route add default via fe80::1 dev eth0 &&
      echo 0 65535 > /proc/sys/net/ipv4/ping_group_range`)
  }
}

/**
 * Lets `init` make keys, stores and machine settings, and puts the example in place of its fleet settings. Without `hasTeams`, the
 * platform's file has all services.
 */
export async function writeFleetFiles(lab: Lab, hasTeams: boolean): Promise<void> {
  const operator = lab.on('operator')
  const places = SITES.map(({ name, ipv4 }) => `${name}=${ipv4}`)
  await operator.run(`windrose init --zone ${ZONE} --site ${places.join(' --site ')} --servers ${places.join()} --check none &&
    rm {gslb,ns?/windrose}/{gslb.yaml,${ZONE}.zone}`)
  const folders = [operator.pathOf('gslb'), ...SITES.map(({ server }) => operator.pathOf(`${server}/windrose`))]
  for (const folder of folders) {
    for (const part of ['gslb.yaml', `${ZONE}.zone`]) cpSync(join(EXAMPLE, part), join(folder, part))
    if (!hasTeams) writeFileSync(join(folder, 'gslb.yaml'), stringify(joinTeams()))
  }
  cpSync(join(EXAMPLE, 'teams'), operator.pathOf('teams'), { recursive: true })
  for (const { server } of SITES) {
    operator.merge(`${server}/windrose/windrose.yaml`, {
      health: { control: [`${PARENT}:53`] },
      server: { udp_threads: 1, resolvers: [RESOLVER] },
      notify: [{ url: `http://${PAGER}/${server}`, problems: 'off' }],
    })
  }
}

/** Gives each team a token, which is `TEAM.token` in the operator's home. Then all teams apply their files at once. */
export async function applyTeams(lab: Lab): Promise<void> {
  const operator = lab.on('operator')
  const tokens = '/etc/windrose/tokens.yaml'
  for (const team of TEAMS)
    await lab.on('ns1').run(`windrose keys token ${team}-ci --team ${team} --file ${tokens} > ${team}.token`)
  for (const { server } of SITES.slice(1)) await lab.on('ns1').run(`scp ${tokens} ${server}:${tokens}`)
  for (const team of TEAMS) await operator.run(`scp ns1:${team}.token .`)
  await lab.untilAccepted(`${TEAMS.at(-1)}.token`)
  // One address of payments has never worked.
  await Promise.all(
    TEAMS.map((team) =>
      operator.run(`windrose apply teams/${team}.yaml --token-file ${team}.token --yes --allow-failing-checks`),
    ),
  )
}
