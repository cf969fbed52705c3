/** The command `company` of `npm run lab -- --company`. It is a script that sends its arguments to the process of the lab. */
import { once } from 'node:events'
import { writeFileSync } from 'node:fs'
import { createServer } from 'node:http'
import { dirname, join } from 'node:path'
import { text } from 'node:stream/consumers'
import { askAs, listClients, SUBNETS } from './clients.ts'
import type { Company } from './company.ts'
import { measureDeploys } from './measure-deploys.ts'

const USAGE = `usage: company VERB [--json]
  ask [SERVICE|all] [COUNTRY]  ask Unbound as clients in ${Object.keys(SUBNETS).join(', ')}
  list [TARGET]                show the true condition of each endpoint
  deploy TARGET                restart one endpoint at a time in each pool, and wait for the end
  sick|stop|heal TARGET        fail the checks, refuse connections, or work again
  burn|rebuild SITE            lose a site with its name server and store, or bring it back
  measure drained|undrained    restart all redundant pools, and count failed requests and pages
  pages                        show the notifications so far
A TARGET is all, SITE, SERVICE, SERVICE/SITE or an address.`

/** One line of output, as text and for `--json`. */
type Row = readonly [text: string, data: object]

/** Writes the script to `file`, and serves it. Resolves with a function that ends this. */
export async function offerCommand(company: Company, file: string): Promise<() => void> {
  const server = createServer(async (request, response) => {
    try {
      const words: string[] = (await text(request)).match(/\S+/g) ?? []
      const rows = await runVerb(
        company,
        join(dirname(file), 'operator'),
        words.filter((word) => word !== '--json'),
      )
      const lines = words.includes('--json')
        ? [JSON.stringify(rows.map(([, data]) => data))]
        : rows.map(([line]) => line)
      response.end(lines.map((line) => `${line}\n`).join(''))
    } catch (error) {
      response.writeHead(400).end(`${(error as Error).message}\n`)
    }
  })
  await once(server.listen(`${file}.socket`), 'listening')
  const curl = `curl -s --fail-with-body --noproxy '*' --unix-socket '${file}.socket' --data-raw "$*" http://localhost/`
  writeFileSync(file, `#!/bin/sh\n${curl} || exit 1\n`, { mode: 0o755 })
  return () => server.close().closeAllConnections()
}

async function runVerb(company: Company, operator: string, [verb, ...args]: readonly string[]): Promise<Row[]> {
  if (verb === '--help') return [[USAGE, { usage: USAGE }]]
  if (verb === 'ask' && args.length <= 2) return ask(company, ...args)
  if (verb === 'list' && args.length <= 1) return list(company, ...args)
  if (verb === 'pages' && args.length === 0)
    return company.pages().map((page) => [`${page.server}: ${page.text}`, page])
  if (verb === 'measure' && ['drained', 'undrained'].includes(args.join()))
    return measure(company, operator, args[0] === 'drained')
  const change = CHANGES.get(verb ?? '')
  if (change === undefined || args.length !== 1) throw new Error(USAGE)
  await change(company, args[0]!)
  return []
}

const CHANGES = new Map<string, (company: Company, target: string) => Promise<void>>([
  ['deploy', (company, target) => company.deploy(target)],
  ['sick', (company, target) => company.set(target, 'sick')],
  ['stop', (company, target) => company.set(target, 'stopped')],
  ['heal', (company, target) => company.set(target, 'healthy')],
  ['burn', (company, site) => company.burn(site)],
  ['rebuild', (company, site) => company.rebuild(site)],
])

async function measure(company: Company, operator: string, usesDrains: boolean): Promise<Row[]> {
  const outcome = await measureDeploys(company, operator, usesDrains)
  const { pools, seconds, failedDeploys, requests, failures, pages } = outcome
  const failed = Object.values(failures).reduce((sum, count) => sum + count, 0)
  const deployed = `${pools - failedDeploys.length} of ${pools} pools deployed in ${seconds} s`
  return [[`${deployed}; ${failed} of ${requests} requests failed; ${pages.length} pages`, outcome]]
}

function list(company: Company, target = 'all'): Row[] {
  return company.select(target).map(({ endpoint: { id, address } }) => {
    const condition = company.conditionAt(address)
    return [`${id} ${condition}`, { id, condition }]
  })
}

async function ask(company: Company, service = 'all', country?: string): Promise<Row[]> {
  const { inventory } = company
  if (service !== 'all' && !inventory.labels.has(service))
    throw new Error(`unknown service "${service}": expected all, or one of ${[...inventory.labels.keys()].join(', ')}`)
  const clients = listClients(inventory).filter(
    (client) => ['all', client.service].includes(service) && [undefined, client.country].includes(country),
  )
  if (clients.length === 0)
    throw new Error(`unknown country "${country}": expected one of ${Object.keys(SUBNETS).join(', ')}`)
  return (await askAs(inventory, clients)).map(({ endpoints, ...answer }) => {
    const sites = [...new Set(endpoints.map(({ site }) => site))]
    const addresses = answer.addresses.map((address) => ({ address, condition: company.conditionAt(address) }))
    const shown = addresses.map(({ address, condition }) =>
      condition === 'healthy' ? address : `${address}(${condition})`,
    )
    const line = [answer.service, answer.country, answer.type, sites.join() || answer.result, ...shown].join(' ')
    return [line, { ...answer, sites, addresses }]
  })
}
