import { PROBLEMS, problemRemedy, type SetupBody, type StatusBody } from '@windrose/api'
import { formatPlainCount } from '@windrose/text'
import { formatIncidentLine } from '../status/incident-rows.ts'
import { errorFinding, type ProductionFinding } from './finding.ts'

/** With fewer, no majority can tell a dead site from a broken link. */
const PLACES_MIN = 3
const SOON_MS = 30 * 86_400_000

/** Whether the fleet can lose any one part. */
export function* judgeRedundancy(
  { servers, agents, stores, losses, sites }: StatusBody,
  { siteLosses }: SetupBody,
): Generator<ProductionFinding> {
  const places = new Set([...servers, ...agents].flatMap(({ state, vantage }) => (state === 'voting' ? vantage : [])))
  if (places.size < PLACES_MIN) {
    const message = `checks run from ${formatPlainCount(places.size, 'place')}: it takes ${PLACES_MIN} to tell a dead site from a broken link`
    yield errorFinding('few_places', message, 'run "windrose agent" at another place', `${places.size}`)
  }
  if (stores.length < 2) {
    const message = `this server has ${stores.length === 0 ? 'no' : 'only one'} store to share health and drains`
    yield errorFinding(
      'few_stores',
      message,
      'run Redis at two sites, and list both in health.stores of each server',
      `${stores.length}`,
    )
  }
  for (const { of, cause, text, isCertain } of siteLosses) yield lossError(of, text, isCertain, `${of}:${cause}`)
  for (const { of, missing, unknown } of losses) {
    // The losses of sites were listed above, with an entry for each service.
    if (sites.some(({ name }) => name === of)) continue
    for (const text of missing) yield lossError(of, text, true)
    if (unknown !== undefined) yield lossError(of, unknown, false)
  }
}

function lossError(of: string, text: string, isCertain: boolean, subject?: string): ProductionFinding {
  const hint =
    of === 'all stores'
      ? 'let each server reach the endpoints and their sources by itself; if the finding is about pushes, let the endpoints push to every server, then use --accept'
      : 'keep a name server, and checked endpoints with enough capacity, in service at another site'
  return errorFinding(
    'loss_not_survived',
    `${isCertain ? 'would' : 'may'} not survive the loss of ${of}: ${text}`,
    hint,
    subject,
  )
}

/** What is wrong at present. */
export function* judgeState({
  ready,
  waitingFor,
  problems,
  incidents,
  config,
}: StatusBody): Generator<ProductionFinding> {
  if (!ready)
    yield errorFinding('not_ready', `this server is not ready: ${waitingFor.join('; ')}`, 'wait, or read its log')
  // A newer server may know more kinds.
  for (const { kind, message, subject } of problems)
    yield errorFinding(kind, message, problemRemedy(kind) ?? 'see "windrose status"', subject)
  for (const incident of incidents)
    yield errorFinding(
      'site_down',
      formatIncidentLine(incident),
      `repair the endpoints or their check: see "windrose status site:${incident.site}"`,
    )
  if (config.lastError !== undefined)
    yield errorFinding(
      'reload_failed',
      `the last reload failed: ${config.lastError.message}`,
      'correct what "windrose status" lists, and reload',
    )
  if (config.restartNeeded.length > 0)
    yield errorFinding('restart_needed', `not yet in force: ${config.restartNeeded.join(', ')}`, 'restart this server')
}

/** The settings of the server that was asked. */
export function* judgeSetup(setup: SetupBody, { now, stores, problems }: StatusBody): Generator<ProductionFinding> {
  if (setup.receivers === 0)
    yield errorFinding(
      'no_receiver',
      'this server pages nobody when a site fails',
      'add "notify" to windrose.yaml of each server, and reload',
      '',
    )
  for (const service of setup.receivers === 0 ? [] : setup.unnotified) {
    const hint = 'add it to "services" of a receiver, or add a receiver without "services"'
    yield errorFinding('no_receiver', `this server pages nobody when ${service} fails`, hint, service)
  }
  // The status has these too, but some seconds later.
  for (const reason of setup.receiverProblems) {
    if (!problems.some(({ message }) => message.endsWith(reason)))
      yield errorFinding('receiver_unusable', reason, PROBLEMS.receiver_unusable.remedy)
  }
  if (!setup.isOwnFileValid) {
    const message = 'this server cannot start again: the configuration on its disk has errors'
    yield errorFinding('own_file_invalid', message, 'run "windrose reload" to see them')
  }
  for (const service of setup.unchecked) {
    const message = `endpoints of ${service} have no check that counts, so they stay in the answers when they fail`
    yield errorFinding('no_check', message, 'add "checks" without "observe" to this service', service)
  }
  if (stores.length > 0 && !setup.requiresSignatures) {
    const message = 'this server accepts unsigned entries: anyone who can write to a store can steer its answers'
    yield errorFinding(
      'unsigned_entries',
      message,
      'make keys with "windrose keys fleet", and set health.keys and health.signing_key',
    )
  }
  const leftMs = (time: string): number => Date.parse(time) - Date.parse(now)
  const ends = (time: string): string => `${leftMs(time) > 0 ? 'expires' : 'expired'} on ${time.slice(0, 10)}`
  for (const { file, expires } of setup.certificates) {
    if (expires === null)
      yield errorFinding(
        'certificate_unreadable',
        `cannot read a certificate in ${file}`,
        'restore the file, and let the server read it',
      )
    else if (leftMs(expires) < SOON_MS)
      yield errorFinding('certificate_ends', `certificate ${file} ${ends(expires)}`, 'replace it with a new one')
  }
  for (const { title, expires } of setup.otherCertificates)
    yield errorFinding('certificate_ends', `${title} ${ends(expires)}`, 'replace it with a new one')
  for (const { name, expires } of setup.tokens) {
    if (leftMs(expires) < SOON_MS)
      yield errorFinding(
        'token_ends',
        `token ${name} ${ends(expires)}`,
        'give its user a new one from "windrose keys token", and revoke this one',
      )
  }
}
