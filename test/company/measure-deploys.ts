/** A benchmark: all teams restart all their redundant pools, while clients make requests. */
import { execFile } from 'node:child_process'
import { setTimeout as pause } from 'node:timers/promises'
import { promisify } from 'node:util'
import type { Company } from './company.ts'
import { NEVER_INSTALLED, servicesOf, TEAMS } from './inventory.ts'
import { makeRequests, type Requests } from './requests.ts'

const RESTART_SECONDS = 20
/** Pages and cached answers can come after the last deploy. */
const AFTERMATH_MS = 30_000
/** A fence keeps the European clients of this pool in Frankfurt. */
const FENCED = 'payments/fra'

interface Outcome extends Requests {
  readonly pools: number
  readonly failedDeploys: readonly string[]
  readonly pages: readonly string[]
  readonly seconds: number
}

/** `operator` is the command that runs a shell text on the operator's computer. Each service has a pipeline, and all run at once. */
export async function measureDeploys(company: Company, operator: string, usesDrains: boolean): Promise<Outcome> {
  const pipelines = TEAMS.flatMap((team) =>
    servicesOf(team).map((service) => ({ team, pools: redundantPools(company, service) })),
  )
  const startedAt = performance.now()
  const pagesBefore = company.pages().length
  const failedDeploys: string[] = []
  const stopRequests = makeRequests(company)
  await Promise.all(
    pipelines.map(async ({ team, pools }) => {
      for (const pool of pools) {
        if (!company.isOpen) return
        const drain = usesDrains ? `windrose drain ${pool} --reason release --token-file ${team}.token -- ` : ''
        // The applications have a raised priority. Pipelines that inherit it would starve the name servers.
        await promisify(execFile)('nice', ['-n', '15', operator, drain + restartCommand(pool)]).catch(({ stderr }) =>
          failedDeploys.push(`${pool}: ${stderr}`),
        )
      }
    }),
  )
  const seconds = Math.round((performance.now() - startedAt) / 1000)
  await pause(AFTERMATH_MS)
  const requests = await stopRequests()
  const pages = company
    .pages()
    .slice(pagesBefore)
    .flatMap(({ status, text }) => (status === 'down' ? text : []))
  return { pools: pipelines.flatMap(({ pools }) => pools).length, seconds, ...requests, failedDeploys, pages }
}

function redundantPools(company: Company, name: string): readonly string[] {
  const installed = company.inventory.endpoints.filter(
    ({ service, address }) =>
      service === name && address !== NEVER_INSTALLED && company.conditionAt(address) !== 'burnt',
  )
  const pools = [...new Set(installed.map(({ pool }) => pool))]
  return pools.length < 2 ? [] : pools.filter((pool) => pool !== FENCED)
}

function restartCommand(pool: string): string {
  const send = (verb: string): string =>
    `curl -sSf --unix-socket /run/lab/shared/company.socket -d "${verb} ${pool}" http://localhost/`
  return `sh -ec '${send('stop')}; sleep ${RESTART_SECONDS}; ${send('heal')}'`
}
