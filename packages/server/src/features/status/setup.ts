import { X509Certificate } from 'node:crypto'
import type { SetupBody } from '@windrose/api'
import { leavesOf } from '@windrose/health'
import { type Disk, loadText, maxOf, minOf } from '@windrose/system'
import { printTime } from '../../control/print-values.ts'
import type { Server } from '../../core/server.ts'

/** What `windrose check --production` needs beyond the status. It reads files, which the status is asked too often for. */
export function addSetupRoute(server: Server): void {
  // Requests share a compilation, so that readers cannot fill the queue in which rollouts wait.
  let hashing: Promise<string | undefined> | undefined
  server.routes.add('GET /api/v1/setup', async () => {
    hashing ??= server.loader.reloader.hashOwnFile().finally(() => {
      hashing = undefined
    })
    return setupBody(server, (await hashing) !== undefined)
  })
}

async function setupBody({ served, tokens, host }: Server, isOwnFileValid: boolean): Promise<SetupBody> {
  const { configuration, warnings } = served.current.compiled
  const { notify, health, control, endpoints, services } = configuration
  // A name may lead to a service that has checks. The predicted losses say if it does not.
  const unchecked = endpoints.filter(
    ({ endpoint, rule, service, lastResortOf }) =>
      leavesOf(rule).every(({ observe }) => observe) && endpoint.kind !== 'name' && !lastResortOf?.includes(service),
  )
  const chains = [control.tls?.certFile, ...health.stores.map(({ certFile }) => certFile)]
  const authorities = health.stores.map(({ caFile }) => caFile)
  return {
    receivers: notify.length,
    receiverProblems: warnings.map(({ message }) => message).filter((text) => /^notify\S*\.command:/.test(text)),
    isOwnFileValid,
    requiresSignatures: health.keysFile !== undefined,
    unchecked: [...new Set(unchecked.map(({ service }) => services[service]!.name))],
    // A chain needs all its certificates. A file of authorities may keep an old one beside its successor.
    certificates: [...(await readEnds(host.disk, chains, minOf)), ...(await readEnds(host.disk, authorities, maxOf))],
    tokens: tokens.current.flatMap(({ name, expires }) =>
      expires === undefined ? [] : { name, expires: printTime(Date.parse(expires)) },
    ),
  }
}

function readEnds(
  disk: Disk,
  files: readonly (string | undefined)[],
  choose: (ends: number[]) => number,
): Promise<SetupBody['certificates']> {
  const reads = [...new Set(files.flatMap((file) => file ?? []))].map(async (file) => {
    try {
      const ends = (await loadText(disk, file)).match(PEM)?.map((pem) => Date.parse(new X509Certificate(pem).validTo))
      return { file, expires: ends === undefined ? null : printTime(choose(ends)) }
    } catch {
      return { file, expires: null }
    }
  })
  return Promise.all(reads)
}

const PEM = /-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----/g
