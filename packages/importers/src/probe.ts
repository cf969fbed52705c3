import type { Position } from '@windrose/text'
import { type Draft, type SourceOrigin, section, type YamlValue } from './draft.ts'
import { entryName } from './names.ts'

/** A check in terms that are common to all sources. Times are in seconds; missing values are the most usual ones. */
export interface Probe {
  readonly type: string
  readonly port?: number | undefined
  readonly path?: string | undefined
  readonly host?: string | undefined
  readonly headers?: YamlValue | undefined
  readonly tls?: YamlValue | undefined
  /** Maximum number of redirects to follow. */
  readonly redirects?: number
  readonly command?: readonly string[]
  readonly status?: YamlValue
  readonly body?: string | undefined
  /** Maximum number of octets to read from the body. */
  readonly bodyLimit?: number | undefined
  readonly interval?: number | undefined
  readonly timeout?: number
  readonly rise?: number | undefined
  readonly fall?: number | undefined
  readonly tolerant?: number
  readonly source?: string | undefined
}

const RISE = 5
const FALL = 3
const PORTS: Readonly<Record<string, number>> = { http: 80, https: 443 }

/**
 * Adds a check for the probe to the draft, and returns its name. All its timings and thresholds are written out, so that neither the
 * defaults of windrose nor a `check_defaults` change the time of a failover.
 */
export function addProbe(draft: Draft, probe: Probe, origin: SourceOrigin, name?: string): string {
  const { type, port, path = '/', host, headers, tls, redirects, command, status, body, bodyLimit, source } = probe
  const { rise = RISE, fall = FALL, tolerant = 1 } = probe
  const interval = Math.min(Math.max(probe.interval ?? 10, 1), 3600)
  // A probe must end before the next one begins.
  const timeout = Math.min(probe.timeout ?? Math.min(3, interval / 2), interval - 0.1)
  const isHttp = type === 'http' || type === 'https'
  const expect = section({
    status,
    body: body || undefined,
    body_limit: body ? bodyLimit : undefined,
  })
  const times = (value: number): number => Math.min(Math.max(1, Math.trunc(value)), COUNT_MAX)
  const format = (seconds: number): string =>
    Number.isInteger(seconds) ? `${seconds}s` : `${Math.round(seconds * 1000)}ms`
  const settings = section({
    type,
    port: port === PORTS[type] ? undefined : port,
    path: isHttp && path !== '/' && path !== '' ? path.replace(/^(?!\/)/, '/') : undefined,
    host: isHttp ? host || undefined : undefined,
    headers,
    redirects,
    command,
    expect: isHttp && expect.size > 0 ? expect : undefined,
    tls,
    interval: format(interval),
    timeout: format(timeout),
    rise: times(rise),
    fall: times(fall),
    tolerant: times(tolerant) === 1 ? undefined : times(tolerant),
    keep_connection: isHttp ? 'off' : undefined,
    when_unreliable: 'note',
    vantages: 'reached',
    source_address: source,
  })
  const [program] = command ?? []
  const usualName = program?.replace(/\.sh$/, '') ?? (draft.checks.has(type) ? `${type}-${host || port}` : type)
  if (Math.max(rise, fall, tolerant) > COUNT_MAX && origin.position !== undefined) {
    draft.change(origin.position, `checks count up to ${COUNT_MAX} probes`, 'use a longer interval to react as slowly')
  }
  return draft.check(name ?? usualName, settings, origin)
}

const COUNT_MAX = 100

/** Adds a program for a command check and returns its name. It fails if the command fails. Agents need a copy of it. */
export function addScript(draft: Draft, wanted: string, command: string, position: Position): string {
  const name = `${entryName(wanted)}.sh`
  draft.scripts.set(name, `#!/bin/sh\n${command} || exit 2\n`)
  const hint = 'copy it to the --local-dir of each agent'
  draft.toDo(position, `agents need a copy of local/${name}`, hint)
  return name
}
