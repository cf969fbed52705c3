import { once } from 'node:events'
import { formatBuild } from '@windrose/api'
import { readServerAddress, readSocketAddress, SERVER_EXAMPLE, type SocketAddress } from '@windrose/ip'
import { Controller, loadKubeconfig, type Recipient, resolveWith } from '@windrose/kubernetes'
import { BUILD, createLog, ListenRefused, notifyReady, openMetricsEndpoint } from '@windrose/server'
import { readText } from '@windrose/system'
import { CommandFailure, ExitCode, interruptible } from '@windrose/terminal'
import { localApi } from '../client/api-options.ts'
import { ControlClient } from '../client/control-client.ts'
import type { InputOf } from '../verbs/define-verb.ts'
import type { KUBERNETES } from '../verbs/start.ts'
import { controllerMetrics } from './controller-metrics.ts'

/** Runs the controller until a signal ends it. */
export async function runController(input: InputOf<typeof KUBERNETES>): Promise<void> {
  const { site, source, namespace: namespaces = [], resolver = [] } = input
  checkOptions(input)
  const listen = input.metrics === undefined ? undefined : readListen(input.metrics)
  const recipients = (input.api ?? [localApi()]).map((url) => recipientAt(url, input))
  const api = orRefuse('not started', () => loadKubeconfig(input.kubeconfig, input.context))
  const log = (await createLog()).child({ component: 'kubernetes', site, source })
  const signalled = interruptible((signal) => once(signal, 'abort'))
  const controller = new Controller({ api, namespaces, site, source, recipients, resolve: resolveWith(resolver), log })
  try {
    const watched = {
      readiness: () => controller.whatIsMissing(),
      metrics: () => controllerMetrics(controller.stats()),
    }
    const endpoint = listen && (await openMetricsEndpoint(watched, listen))
    if (endpoint) log.info({ event: 'metrics_served' }, `metrics at http://${endpoint.address}/metrics`)
    const cluster = new URL(api.server).origin
    log.info(
      { event: 'started', ...BUILD, cluster },
      `windrose ${formatBuild(BUILD)} watches ${cluster} for site ${site}`,
    )
    await notifyReady()
    await signalled
    await endpoint?.close()
  } catch (error) {
    if (!(error instanceof ListenRefused)) throw error
    throw new CommandFailure(`not started: ${error.message}`, ExitCode.unreachable)
  } finally {
    await controller.stop()
  }
  log.info({ event: 'stopped' }, 'stopped')
}

function checkOptions({
  site,
  source,
  namespace = [],
  resolver = [],
  tokenFile,
  caFile,
}: InputOf<typeof KUBERNETES>): void {
  const check = (option: string, text: string, isValid: boolean, expected: string): void => {
    if (!isValid) throw new CommandFailure(`invalid ${option} ${JSON.stringify(text)}: expected ${expected}`)
  }
  for (const [option, text] of Object.entries({ '--site': site, '--source': source })) {
    check(option, text, /^\w[\w.-]{0,62}$/.test(text), 'up to 63 letters, digits, "_", "-" and "."')
  }
  for (const text of namespace) {
    check('--namespace', text, /^[a-z\d][a-z\d-]{0,62}$/.test(text), 'one name of lower-case letters, digits and "-"')
  }
  for (const text of resolver) check('--resolver', text, readServerAddress(text) !== undefined, SERVER_EXAMPLE)
  for (const file of [tokenFile, caFile]) if (file !== undefined) orRefuse(`cannot read ${file}`, () => readText(file))
}

function readListen(text: string): SocketAddress {
  const read = readSocketAddress(text)
  if (!('problem' in read)) return read
  throw new CommandFailure(`--metrics: ${read.problem}${read.hint === undefined ? '' : `: ${read.hint}`}`)
}

/** The client reads the token and the CA for each request, so a rotated Secret needs no restart. */
function recipientAt(api: string, { tokenFile, caFile }: InputOf<typeof KUBERNETES>): Recipient {
  const client = new ControlClient({ api, tokenFile, caFile })
  return { label: new URL(api).host, client }
}

function orRefuse<T>(what: string, read: () => T): T {
  try {
    return read()
  } catch (error) {
    throw new CommandFailure(`${what}: ${(error as Error).message}`)
  }
}
