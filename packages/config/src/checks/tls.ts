import type { TlsOptions } from '@windrose/health'
import { type Compilation, reportAtKey, reportError } from '../compilation.ts'
import { localFile } from '../files/local-file.ts'
import type { CheckSettings } from '../schema/check.ts'
import { asciiHost } from '../values/ascii-host.ts'
import { withoutUndefined } from '../values/without-undefined.ts'

/** The TLS options of a check; undefined if it does not use TLS. */
export function compileTls(compilation: Compilation, name: string, check: CheckSettings): TlsOptions | undefined {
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
