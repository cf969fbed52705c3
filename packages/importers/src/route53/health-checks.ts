import { formatName } from '@windrose/dns'
import { readAddress } from '@windrose/ip'
import type { Position } from '@windrose/text'
import { type Draft, section, valueKey, type YamlValue } from '../draft.ts'
import type { PlannedEndpoint } from '../plan.ts'
import { addProbe } from '../probe.ts'
import type { SourceValue } from '../source-value.ts'
import { fixedAnswer, type HealthChecks, type RecordSet, type SetsByOwner } from './record-sets.ts'

/** A record set that uses a health check. */
export interface CheckedSet {
  readonly id: string
  readonly position: Position
  readonly targets: readonly PlannedEndpoint[]
}

interface Source {
  readonly draft: Draft
  readonly checks: HealthChecks
  readonly owners: SetsByOwner
}

/** The check rules for endpoints that use a health check. Empty if the health check always counts as healthy. */
export function healthCheckRules(source: Source, { id, position, targets }: CheckedSet): readonly YamlValue[] {
  const { draft, checks, owners } = source
  const config = checks.get(id)
  if (config === undefined) {
    const hint = 'import with --health-checks FILE, the output of "aws route53 list-health-checks"'
    draft.leaveOut(position, `health check ${id}: its settings are not in this file`, hint)
    return []
  }
  const key = (text: string): string => valueKey(readAddress(text) ?? text.toLowerCase().replace(/\.$/, ''))
  const answered = new Set(targets.map(({ target }) => key(target)))
  const isAnswered = (probed: string): boolean => {
    const found = fixedAnswer(owners, probed)
    return answered.has(key(probed)) || (found.length > 0 && found.every((address) => answered.has(key(address))))
  }
  const others = probedBy(checks, id, []).filter((probed) => !isAnswered(probed))
  if (others.length > 0) {
    const own = targets.map(({ target }) => target).join(', ')
    const what = `health check ${id} probed ${[...new Set(others)].join(', ')}`
    const hint = 'make sure that these addresses pass the check'
    draft.change(position, `${what}; windrose probes what it answers with: ${own}`, hint)
  }
  return ruleOf(source, id, [])
}

/**
 * A rule in place of `EvaluateTargetHealth`. A load balancer without healthy targets answers 503, but still redirects HTTP to HTTPS. So a
 * redirect that the probe cannot follow does not pass over HTTP.
 */
export function guessTargetHealth(draft: Draft, { owner, position }: RecordSet): YamlValue {
  const name = formatName(owner).slice(0, -1)
  const common = { host: name.includes('*') ? undefined : name, interval: 10, timeout: 6, rise: 3, fall: 3 }
  const probes = [
    { type: 'https', tls: section({ verify: 'off' }), status: '200-499' },
    { type: 'http', redirects: 3, status: ['200-299', '400-499'] },
  ]
  const origin = { position, above: ['A guess: Route 53 evaluated the health of the target itself'] }
  return section({ any: probes.map((probe) => addProbe(draft, { ...common, ...probe }, origin)) })
}

/** The addresses and names that a health check and its children probe. */
function probedBy(checks: HealthChecks, id: string, open: readonly string[]): readonly string[] {
  const config = checks.get(id)
  if (config === undefined || open.includes(id) || isTrue(config, 'Disabled') || isTrue(config, 'Inverted')) return []
  if (config.textAt('Type') === 'CALCULATED') {
    return childrenOf(config).flatMap((child) => probedBy(checks, child, [...open, id]))
  }
  return [config.textAt('IPAddress') ?? config.textAt('FullyQualifiedDomainName') ?? []].flat()
}

function isTrue(config: SourceValue, key: string): boolean {
  return config.flagAt(key) === true
}

function childrenOf(config: SourceValue): readonly string[] {
  return config.at('ChildHealthChecks')?.items.map((child) => child.text ?? child.textAt('Ref') ?? '') ?? []
}

function ruleOf(source: Source, id: string, open: readonly string[]): readonly YamlValue[] {
  const { draft, checks } = source
  const config = checks.get(id)
  if (config === undefined || open.includes(id)) return []
  // A disabled check counts as healthy. Inverting it is how Route 53 takes an endpoint out of service.
  if (isTrue(config, 'Disabled')) return isTrue(config, 'Inverted') ? [draft.downCheck()] : []
  const { position } = config
  const type = config.textAt('Type') ?? ''
  if (isTrue(config, 'Inverted')) {
    return (
      draft.leaveOut(position, `health check ${id}: windrose has no inverted checks`, 'write a command check') ?? []
    )
  }
  if (type === 'CALCULATED') {
    const children = childrenOf(config)
    const missing = children.find((child) => !checks.has(child))
    if (missing !== undefined) draft.leaveOut(position, `health check ${id}: its child ${missing} is not in this file`)
    const rules = children.map((child) => ruleOf(source, child, [...open, id]))
    // A child without a rule is always healthy.
    const counted = rules.flatMap(([rule]) => rule ?? [])
    const needed = (config.numberAt('HealthThreshold') ?? children.length) - (rules.length - counted.length)
    if (needed <= 0) return []
    if (needed > counted.length) return [draft.downCheck()]
    if (needed === counted.length) return counted
    return [section(needed === 1 ? { any: counted } : { at_least: needed, of: counted })]
  }
  const above = [`Route 53 health check ${id}`]
  if (!/^(HTTPS?|TCP)(_STR_MATCH)?$/.test(type)) {
    const name = draft.check(`push-${id}`, section({ type: 'push', ttl: '5m' }), { position, above })
    const hint = `push the state: PUT /api/v1/push/${name}/ENDPOINT`
    draft.change(position, `health check ${id}: only Amazon knows the state of a ${type} check`, hint)
    return [name]
  }
  const isTls = type.startsWith('HTTPS')
  const usualPort = isTls ? 443 : 80
  const port = config.numberAt('Port') ?? usualPort
  const host = config.textAt('FullyQualifiedDomainName')?.replace(/\.$/, '')
  const probe = {
    type: type.replace(/_.*/, '').toLowerCase(),
    port,
    path: config.textAt('ResourcePath'),
    host: host && type !== 'TCP' && port !== usualPort ? `${host}:${port}` : host,
    // Route 53 does not verify the certificate, and reads only the first 5,120 octets of the body.
    tls: isTls ? section({ verify: 'off' }) : undefined,
    status: '200-399',
    body: config.textAt('SearchString'),
    bodyLimit: 5120,
    interval: config.numberAt('RequestInterval') ?? 30,
    // Route 53 waits 10 s for a TCP check; for HTTP 4 s for the connection, 2 s for the status, and 2 s for the body.
    timeout: type === 'TCP' ? 10 : type.endsWith('_STR_MATCH') ? 8 : 6,
    rise: config.numberAt('FailureThreshold') ?? 3,
    fall: config.numberAt('FailureThreshold') ?? 3,
  }
  return [addProbe(draft, probe, { position })]
}
