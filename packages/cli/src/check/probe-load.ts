import type { Configuration } from '@windrose/config'
import { findFront, listProbedTargets, RENEWALS_PER_SECOND, usesTls } from '@windrose/health'
import { maxOf } from '@windrose/system'
import { formatNumber } from '@windrose/text'

/** Why a dead site may stay for longer than its checks say, at the size of this configuration. `npm run bench -- --only large` measures the costs. */
export function findSizeDoubt({
  probeTargets,
  endpoints,
  declaredSources,
  templates,
}: Pick<Configuration, 'probeTargets' | 'endpoints' | 'declaredSources' | 'templates'>): string | undefined {
  let cores = 0
  let renewals = 0
  let expiries = 0
  for (const { check } of listProbedTargets(probeTargets).filter((target) => target.check.type !== 'push')) {
    const isKept = check.keepConnectionMs !== undefined
    cores +=
      (isKept ? KEPT_MS : usesTls(check) || check.type === 'command' ? HANDSHAKE_MS : PLAIN_MS) / check.intervalMs
    if (!isKept || !usesTls(check)) continue
    renewals += 1000 / check.intervalMs
    expiries += 1000 / check.keepConnectionMs!
  }
  cores += (Math.min(renewals, Math.max(expiries, RENEWALS_PER_SECOND)) * HANDSHAKE_MS) / 1000
  if (cores > CORES_MAX)
    return `the checks need about ${Math.round(cores * 10) * 10} % of one core; add keep_connection to checks with TLS, or lengthen their intervals`
  const sites = [...Map.groupBy(endpoints, ({ site }) => `${site}`).values()]
  const fronts = new Map(probeTargets.map((target) => [target.id, findFront(target)?.id]))
  const largest = maxOf(
    sites.map((own) => new Set(own.flatMap(({ targets }) => targets.map((id) => fronts.get(id) ?? id))).size),
  )
  if (largest > SITE_MAX)
    return `a site has ${formatNumber(largest)} targets, and each thousand takes a few seconds more`
  return declaredSources.size + templates.length > 0
    ? `they do not count the endpoints of sources, and hold up to ${formatNumber(SITE_MAX)} targets at a site; "windrose check --production" shows whether the probes keep up`
    : undefined
}

/** The processor time of one probe. */
const HANDSHAKE_MS = 5
const PLAIN_MS = 0.5
const KEPT_MS = 0.5
/** A failure needs the rest. */
const CORES_MAX = 0.5
const SITE_MAX = 1000
