// @ts-check
/** The clusters of the lab, and what their clients and operators see. */
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { claim, LAB, lab, MACHINES, on, until } from './lab.mjs'
import { formatApplication, formatIngressController } from './manifests.mjs'
import { NOTICES } from './world.mjs'

/** The /24 of each site. */
export const NETWORKS = { fra: '192.0.2', iad: '198.51.100', sin: '203.0.113' }
/** @typedef {keyof typeof NETWORKS} Site */
/** @param {Site} site */
export const nameServerOf = (site) => `${NETWORKS[site]}.53`
/** @param {Site} site */
export const ingressOf = (site) => `${NETWORKS[site]}.20`

/** @param {string} command */
export const run = (command) => on('operator', command)
/** @param {Site} site @param {string} command */
export const kubectl = (site, command) => run(`kubectl --context ${site} ${command}`)

/**
 * Starts a cluster with the application `shop`, and gives the operator a context for it.
 * @param {Site} site
 */
export async function startCluster(site) {
  const n = MACHINES[site]
  console.log(await lab('kubernetes', n))
  writeFileSync(join(LAB, `${site}.json`), formatIngressController(ingressOf(site)))
  writeFileSync(join(LAB, 'shop.json'), formatApplication('shop'))
  await run(`flock ~ sh -ec 'kubectl config set-credentials admin --token secret
    kubectl config set-cluster ${site} --server https://10.${n}.0.2:6443 --certificate-authority $LAB/${n}/api.crt
    kubectl config set-context ${site} --cluster ${site} --user admin'`)
  await kubectl(site, `apply -f $LAB/${site}.json -f $LAB/shop.json`)
  await until(() => run(`curl -skm 5 https://${ingressOf(site)} -H 'Host: shop.example.com'`), /^ok$/)
}

/** @param {Site} site @param {string} name */
export const dig = (site, name, more = '') => run(`dig @${nameServerOf(site)} ${name} +short +time=2 +tries=1 ${more}`)

/** @param {Site} site */
export async function statusOf(site) {
  return JSON.parse(await kubectl(site, 'exec gslb-windrose-0 -c windrose -- windrose status --json'))
}

/**
 * Waits until a cluster reports no problem, and hears so many servers and agents.
 * @param {Site} site
 * @param {number} servers
 */
export function untilCalm(site, servers, agents = 0) {
  const look = async () => {
    const status = await statusOf(site)
    const problems = status.problems.map((/** @type {{ message: string }} */ problem) => problem.message)
    return `${status.servers.length} servers, ${status.agents.length} agents, problems: ${problems.join('; ')}`
  }
  return until(look, new RegExp(`^${servers} servers, ${agents} agents, problems: $`))
}

/** The queries of ask.mjs. */
export class Queries {
  #file = join(LAB, '0/queries')

  /** @param {string} name @param {readonly Site[]} sites */
  async start(name, sites) {
    const ask = `node windrose/scripts/release/clusters/ask.mjs ${name} ${sites.map(nameServerOf).join(' ')}`
    await run(`setsid ${ask} > queries 2>&1 < /dev/null &`)
  }

  /** @param {number} from Epoch milliseconds. */
  since(from) {
    const lines = readFileSync(this.#file, 'utf8').trim().split('\n')
    const all = lines
      .map((line) => line.split(' '))
      .map(([at, server, outcome]) => ({ at: Number(at), server, outcome }))
    return all.filter(({ at }) => at >= from)
  }

  /**
   * Claims that all queries get this address while `work` runs.
   * @param {string} what
   * @param {string} address
   * @param {() => Promise<unknown>} work
   */
  async loseNone(what, address, work) {
    const from = Date.now()
    await work()
    await sleep(5000)
    const all = this.since(from)
    const bad = all.filter(({ outcome }) => outcome !== address)
    const shown = bad.slice(0, 10).map(({ at, server, outcome }) => `${at - from} ms: ${server} ${outcome}`)
    claim(
      `${what}: ${bad.length} of ${all.length} queries lost or wrong`,
      all.length > 0 && bad.length === 0,
      shown.join('\n'),
    )
  }

  /**
   * Prints how long after the start of `fault` a server gave this address for the last time. It is a figure, and no claim: the
   * machine may be busy.
   * @param {string} what
   * @param {string} address
   * @param {() => Promise<unknown>} fault
   */
  async measureLeaving(what, address, fault) {
    const from = Date.now()
    await fault()
    const lastAt = () =>
      Math.max(from, ...this.since(from).flatMap(({ at, outcome }) => (outcome === address ? at : [])))
    const hasLeft = () => this.since(lastAt() + 5000).some(({ outcome = '' }) => /^\d/.test(outcome))
    await until(() => `${hasLeft()}`, /true/, 90)
    console.log(`figure  ${what}: left after ${((lastAt() - from) / 1000).toFixed(1)} s`)
  }
}

/** @param {string} what */
export function claimQuiet(what) {
  const notices = readFileSync(NOTICES, 'utf8')
  claim(`no page and no ticket ${what}`, notices === '', notices)
  writeFileSync(NOTICES, '')
}
