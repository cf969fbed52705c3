import type { SetupBody } from '@windrose/api'
import { type Configuration, findServicesProblem, receivesService, teamOfService } from '@windrose/config'
import type { Server } from '@windrose/core'
import { leavesOf } from '@windrose/health'
import { isPoolReference, matchGlob } from '@windrose/text'
import type { ReadEnds } from '../credentials/credentials.ts'
import { type Dashboards, dnsAddresses } from './dashboard-url.ts'
import { listGaps } from './fleet.ts'

/**
 * Adds the route with the facts that `windrose check --production` needs beyond the status. It reads files, which the status is asked too
 * often for.
 */
export function addSetupRoute(server: Server, dashboards: Dashboards, readEnds: ReadEnds): void {
  // Requests share a compilation, so that readers cannot fill the queue in which rollouts wait.
  let reading: Promise<boolean> | undefined
  server.routes.add('GET /api/v1/setup', async () => {
    reading ??= server.loader.reloader.isOwnFileValid().finally(() => {
      reading = undefined
    })
    const body = await setupBody(server, readEnds, await reading)
    return { ...body, siteLosses: listSiteLosses(server), nameServers: listNameServers(server, dashboards) }
  })
}

async function setupBody(
  { served, host }: Server,
  readEnds: ReadEnds,
  isOwnFileValid: boolean,
): Promise<Omit<SetupBody, 'siteLosses' | 'nameServers'>> {
  const { configuration } = served.current.compiled
  const { notify, health, endpoints, services } = configuration
  // A name may lead to a service that has checks. The predicted losses say if it does not.
  const unchecked = endpoints.filter(
    ({ endpoint, rule, service, lastResortOf }) =>
      leavesOf(rule).every(({ observe }) => observe) && endpoint.kind !== 'name' && !lastResortOf?.includes(service),
  )
  const faults = await Promise.all(notify.map(host.checkReceiver))
  return {
    receivers: notify.length,
    receiverProblems: faults.flatMap((reason, i) => reason ?? findServicesProblem(notify[i]!, configuration) ?? []),
    unnotified: listUnnotified(configuration),
    isOwnFileValid,
    requiresSignatures: health.keysFile !== undefined,
    unchecked: [...new Set(unchecked.map(({ service }) => services[service]!.name))],
    ...(await readEnds()),
  }
}

function listUnnotified(configuration: Configuration): readonly string[] {
  const { notify, services, templates } = configuration
  const isCovered = (name: string): boolean => notify.some((target) => receivesService(target, name, configuration))
  // The service of a template fails under the names of its hosts.
  const coversHosts = ({ suffix, service }: Configuration['templates'][number]): boolean =>
    notify.some(
      ({ services: patterns = ['*'], team }) =>
        patterns.some((pattern) => matchGlob(pattern, `*${suffix}`)) &&
        (team === undefined || teamOfService(configuration, services[service]!.name)?.name === team),
    )
  const copied = templates.filter(coversHosts).map(({ service }) => service)
  return services
    .filter(({ name, index }) => !isPoolReference(name) && !isCovered(name) && !copied.includes(index))
    .map(({ name }) => name)
}

/** Unlike the status, it has an entry for each service, so that accepting one hides no other. */
function listSiteLosses(server: Server): SetupBody['siteLosses'] {
  return listGaps(server).flatMap(({ site, missing, doubts }) =>
    [...missing, ...doubts].flatMap((gap) => {
      const { cause, text, names } = gap
      const parts = names?.map((name) => ({ cause: `${cause}:${name}`, text: `${text} ${name}` })) ?? [{ cause, text }]
      return parts.map((part) => ({ of: site, ...part, isCertain: missing.includes(gap) }))
    }),
  )
}

function listNameServers(server: Server, dashboards: Dashboards): NonNullable<SetupBody['nameServers']> {
  const others = server.fleet.peers.filter(({ kind, isAlive }) => kind === 'server' && isAlive)
  return [
    { ...server.self, ...dnsAddresses(server) },
    ...others.map(({ vantage, name, key }) => {
      const { addresses = [], isProxied } = dashboards.of(key) ?? {}
      return { vantage, name, addresses, ...(isProxied && { isProxied }) }
    }),
  ]
}
