import { dirname, relative, resolve } from 'node:path'
import {
  CHECK_DEFAULTS,
  type Check,
  type CheckCommon,
  DEFAULT_DATABASE_USER,
  DEFAULT_PORTS,
  DNS_DEFAULTS,
  type DnsCheck,
  defaultTimeoutMs,
  type PortCheck,
  PUSH_TIMING,
  type TlsOptions,
} from '@windrose/health'
import { readAddress } from '@windrose/ip'
import { formatDuration } from '@windrose/text'
import { type Compilation, reportAtKey, reportError, reportFinding, reportMistake } from '../compilation.ts'
import { localDirOf, localFile } from '../files/local-file.ts'
import { suggest } from '../problems/hint.ts'
import type { CheckSettings } from '../schema/check.ts'
import type { CheckDefaults } from '../schema/check-defaults.ts'
import { asciiHost } from '../values/ascii-host.ts'
import { withoutUndefined } from '../values/without-undefined.ts'
import type { DocumentPath } from '../yaml/document-path.ts'
import { entriesInOrder, valueAt } from '../yaml/source-document.ts'
import { warnOfConnectionHeader } from './connection-header.ts'
import { compileHttp, countsRedirects } from './http.ts'
import { deriveKeys, deriveTiming, inheritDefaults } from './inherit-defaults.ts'
import { refuseWrongKeys } from './keys.ts'
import { compileTcp } from './tcp.ts'

/** The checks in the order of the file, with all defaults filled in. */
export function compileChecks(compilation: Compilation): Check[] {
  const { document, settings } = compilation
  const defaults = usableDefaults(compilation)
  return entriesInOrder(document, ['checks'], settings.checks).map(([name, own]) => {
    refuseWrongKeys(compilation, name, own)
    const check = deriveKeys(inheritDefaults(own, defaults))
    warnOfConnectionHeader(compilation, name, check)
    refuseShortKeeping(compilation, ['checks', name], own)
    const common =
      check.type === 'push'
        ? { name, ...PUSH_TIMING }
        : { name, ...compileCommon(compilation, ['checks', name], check) }
    return compileCheck(compilation, common, check)
  })
}

/** Defaults with an error are not inherited, so that it is reported once, and not in the file of a team. */
function usableDefaults(compilation: Compilation): CheckDefaults {
  const {
    settings: { check_defaults: defaults = {} },
    problems,
  } = compilation
  if (defaults.inherit === 'all_or_none') {
    const message = 'a check always inherits each key that it does not set'
    reportMistake(compilation, { path: ['check_defaults', 'inherit'], message, hint: 'remove this key' })
  }
  const { length } = problems
  refuseShortKeeping(compilation, ['check_defaults'], defaults)
  compileCommon(compilation, ['check_defaults'], { ...defaults, ...deriveTiming(defaults) })
  return problems.length === length ? defaults : {}
}

/** A derived interval is no reason for an error. */
function refuseShortKeeping(
  compilation: Compilation,
  path: DocumentPath,
  { keep_connection: keepMs, interval = CHECK_DEFAULTS.intervalMs }: CheckDefaults,
): void {
  if (!keepMs || keepMs > interval) return
  const message = `${formatDuration(keepMs)} is not above the interval of ${formatDuration(interval)}`
  reportError(compilation, [...path, 'keep_connection'], message, 'no second probe could use the connection')
}

function compileCommon(
  compilation: Compilation,
  path: DocumentPath,
  check: Omit<CheckSettings, 'type'>,
): Omit<CheckCommon, 'name'> {
  const {
    interval = CHECK_DEFAULTS.intervalMs,
    timeout = defaultTimeoutMs(interval),
    fast_interval,
    source_address,
  } = check
  if (timeout >= interval) {
    const message = `${formatDuration(timeout)} is not below the interval of ${formatDuration(interval)}`
    reportError(compilation, [...path, 'timeout'], message, 'a probe must end before the next one starts')
  }
  if (fast_interval !== undefined && fast_interval >= interval) {
    const message = `${formatDuration(fast_interval)} is not below the interval of ${formatDuration(interval)}`
    reportError(compilation, [...path, 'fast_interval'], message)
  }
  if (check.down_after !== undefined && (check.tolerant ?? 1) > 1) {
    const message = '"tolerant" counts failures across successes, but with "down_after" one success ends a failure'
    reportError(compilation, [...path, 'tolerant'], message, 'remove one of the two')
  }
  if (check.keep_connection !== undefined && countsRedirects(check)) {
    const message = 'a check with a number of redirects cannot keep its connection'
    reportError(
      compilation,
      [...path, 'keep_connection'],
      message,
      'write "redirects: on", or remove "keep_connection"',
    )
  }
  if (source_address !== undefined && readAddress(source_address) === undefined)
    reportError(compilation, [...path, 'source_address'], 'not an IPv4 or IPv6 address')
  return withoutUndefined({
    intervalMs: interval,
    timeoutMs: timeout,
    rise: check.rise ?? CHECK_DEFAULTS.rise,
    fall: check.fall ?? CHECK_DEFAULTS.fall,
    jitter: check.jitter ?? CHECK_DEFAULTS.jitter,
    downAfterMs: check.down_after,
    keepConnectionMs: check.keep_connection,
    tolerant: check.tolerant,
    initialDelayMs: check.initial_delay,
    vantages: compileVoters(compilation, path, check.vantages),
    isAnyVantageEnough: check.vantages === 'reached' ? (true as const) : undefined,
    whenUnreliable: check.when_unreliable === 'note' ? undefined : ('avoid' as const),
    sparesManualFailback: check.when_unreliable === undefined || undefined,
    quickSamples: check.quick_samples === false ? ('off' as const) : undefined,
    withoutData: check.without_data === 'keep' ? check.without_data : undefined,
    fastIntervalMs: fast_interval,
    sourceAddress: source_address,
    slowerThanMs: check.degraded_when?.slower_than,
    maxConcurrent: check.max_concurrent,
    maxRate: check.max_rate,
  })
}

/** Nobody would vote for a misspelt name. Only `health.vantages` is the same on all servers, so the names must stand there. */
function compileVoters(
  compilation: Compilation,
  path: DocumentPath,
  vantages: CheckSettings['vantages'],
): CheckCommon['vantages'] {
  if (vantages === 'reached') return undefined
  if (!Array.isArray(vantages)) return vantages
  const known = Object.keys(compilation.settings.health.vantages)
  for (const [i, vantage] of vantages.entries()) {
    if (known.includes(vantage) || compilation.leftOut.has('health')) continue
    const hint =
      vantage === 'all' || vantage === 'reached'
        ? `write "vantages: ${vantage}", without brackets`
        : suggest(vantage, () => known, 'give it an entry in "health.vantages"')
    reportError(compilation, [...path, 'vantages', i], `there is no vantage "${vantage}"`, hint)
  }
  return [...new Set(vantages)].sort()
}

function compileCheck(compilation: Compilation, timing: CheckCommon, check: CheckSettings): Check {
  const { name } = timing
  const port = check.port ?? DEFAULT_PORTS[check.type] ?? 0
  const common = withoutUndefined({ ...timing, port, proxyProtocol: check.proxy_protocol })
  const tls = compileTls(compilation, name, check)
  switch (check.type) {
    case 'http':
      return { type: 'http', ...compileHttp(compilation, common, check) }
    case 'https':
      return { type: 'https', ...compileHttp(compilation, common, check), verify: true, ...tls }
    case 'tls':
      return { type: 'tls', ...common, verify: true, ...tls }
    case 'tcp':
      return withoutUndefined({ ...compileTcp(compilation, common, check), tls })
    case 'grpc':
      return withoutUndefined({
        type: 'grpc',
        ...common,
        service: check.service ?? '',
        host: asciiHost(compilation, ['checks', common.name, 'host'], check.host),
        headers: check.headers,
        tls,
      } as const)
    case 'dns':
      return compileDns(compilation, common, check, tls)
    case 'icmp':
      return { type: 'icmp', ...timing }
    case 'redis': {
      if (check.user !== undefined && check.password === undefined) {
        const message = '"user" needs "password" as well'
        reportAtKey(compilation, { severity: 'error', path: ['checks', name, 'user'], message })
      }
      const passwordFile = localFile(compilation, ['checks', name, 'password'], check.password)
      const mustNotExist = check.must_not_exist
      return withoutUndefined({ type: 'redis', ...common, user: check.user, passwordFile, mustNotExist, tls } as const)
    }
    case 'postgres': {
      const { user = DEFAULT_DATABASE_USER, database } = check
      return withoutUndefined({ type: 'postgres', ...common, user, database, tls } as const)
    }
    case 'mysql':
      return withoutUndefined({ type: 'mysql', ...common, user: check.user, tls } as const)
    case 'command': {
      const [program = '', ...args] = check.command ?? []
      const path = ['checks', name, 'command', 0]
      reportFolder(compilation, path, program)
      return withoutUndefined({
        type: 'command',
        ...timing,
        port: check.port,
        argv: [localFile(compilation, path, program), ...args],
        env: check.env ?? [],
      } as const)
    }
    case 'push':
      return { type: 'push', ...timing, ttlMs: check.ttl ?? 0 }
  }
}

/** A question, and the answer that a name server must give. */
function compileDns(
  compilation: Compilation,
  common: PortCheck,
  check: CheckSettings,
  tls: TlsOptions | undefined,
): DnsCheck {
  const { qtype = DNS_DEFAULTS.qtype, expect = {}, transport = tls === undefined ? 'udp' : 'tcp' } = check
  if (tls !== undefined && transport === 'udp')
    reportError(compilation, ['checks', common.name, 'transport'], 'DNS over TLS goes over TCP')
  if (common.proxyProtocol !== undefined && transport === 'udp') {
    const path = ['checks', common.name, 'proxy_protocol']
    reportError(compilation, path, 'the PROXY protocol needs TCP, and this check uses UDP', 'add "transport: tcp"')
  }
  for (const [i, answer] of (expect.answers ?? []).entries()) {
    if (qtype !== 'A' && qtype !== 'AAAA') continue
    if (readAddress(answer)?.length === (qtype === 'A' ? 4 : 16)) continue
    const path = ['checks', common.name, 'expect', 'answers', i]
    reportError(compilation, path, `not an ${qtype === 'A' ? 'IPv4' : 'IPv6'} address`, `"qtype" is ${qtype}`)
  }
  return withoutUndefined({
    type: 'dns',
    ...common,
    port: check.port ?? (tls === undefined ? common.port : DNS_DEFAULTS.tlsPort),
    transport,
    qname: check.qname ?? '.',
    qtype,
    recursionDesired: check.recursion_desired ?? false,
    expectRcodes: expect.rcodes ?? DNS_DEFAULTS.expectRcodes,
    expectAnswers: expect.answers,
    tls,
  } as const)
}

/** The TLS options of a check; undefined if it does not use TLS. */
function compileTls(compilation: Compilation, name: string, check: CheckSettings): TlsOptions | undefined {
  const path = ['checks', name, 'tls']
  const isAlwaysTls = check.type === 'https' || check.type === 'tls'
  const { tls = isAlwaysTls } = check
  if (tls === false && isAlwaysTls)
    reportError(compilation, path, `a check of type ${check.type} always speaks TLS`, 'type http or tcp does not')
  if (tls === false) return undefined
  const settings = tls === true ? {} : tls
  const { min_version = '1.2', max_version = '1.3' } = settings
  if (min_version > max_version) reportError(compilation, [...path, 'min_version'], 'above max_version')
  for (const [key, other] of [
    ['cert', 'key'],
    ['key', 'cert'],
  ] as const) {
    if (settings[key] === undefined || settings[other] !== undefined) continue
    const message = `"${key}" needs "${other}" as well`
    reportAtKey(compilation, { severity: 'error', path: [...path, key], message })
  }
  return withoutUndefined({
    verify: settings.verify ?? true,
    serverName: asciiHost(compilation, [...path, 'server_name'], settings.server_name),
    caFile: localFile(compilation, [...path, 'ca'], settings.ca),
    certFile: localFile(compilation, [...path, 'cert'], settings.cert),
    keyFile: localFile(compilation, [...path, 'key'], settings.key),
    minVersion: settings.min_version && (`TLSv${settings.min_version}` as const),
    maxVersion: settings.max_version && (`TLSv${settings.max_version}` as const),
    minDaysLeft: settings.min_days_left,
  })
}

/** Only the name of a program counts. A check that names a program beside the configuration would be blind without `local_dir`. */
function reportFolder(compilation: Compilation, path: DocumentPath, program: string): void {
  const written = String(valueAt(compilation.document, path) ?? '')
  if (written === program) return
  const message = `the folder does not count: this runs "${program}" in health.local_dir`
  const isOwn = !relative(dirname(compilation.file), resolve(dirname(compilation.file), written)).startsWith('..')
  if (isOwn && localDirOf(compilation) === undefined && !compilation.isOffServer) {
    const hint = `set health.local_dir to ${dirname(written)}, and write "${program}"`
    reportFinding(compilation, { severity: 'error', path, message: `${message}, which is not set`, hint })
  } else
    reportFinding(compilation, {
      severity: 'warning',
      path,
      message,
      hint: `put the program there, and write "${program}"`,
    })
}
