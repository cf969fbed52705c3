import { hash } from 'node:crypto'
import type { Endpoint } from '@windrose/steering'
import type { Check, HttpRequestCheck } from '../checks/check.ts'

/** One address and one check. Services that use the same ones share the target, unless the check has an `application`. */
export interface ProbeTarget {
  /** Its id of 32 hexadecimal digits, the same on every agent and server for the same address and check. */
  readonly id: string
  /** An IP address in canonical form, or a host name if `family` is `name`. */
  readonly address: string
  readonly family: Endpoint['kind']
  readonly check: Check
  /**
   * The IP address to connect to instead: a `check_address`, or one address of an alias. Host headers and certificates still use
   * `address`.
   */
  readonly connectTo?: string
  /** The site of an endpoint that uses it. The id does not cover it. */
  readonly site?: string
  /**
   * With `keepConnectionMs` or `downAfterMs`: equal for targets of one family that are in exactly the same pools. So the only address of
   * one pool has turns of its own, even if a large pool has it too. The id does not cover it.
   */
  readonly pool?: string
  /** Whose turns its probes take: a team, or SEVERAL_TEAMS. Absent if the platform uses it. The id does not cover it. */
  readonly owner?: string
}

/**
 * The owner of targets that teams share. They have turns of their own, so that they do not wait behind the other targets of one of these
 * teams.
 */
export const SEVERAL_TEAMS = '*'

/**
 * Makes a target and its id: the first 16 octets of the SHA-256 of address and check. The id does not cover the check's name, what
 * servers make of its results, `keepConnectionMs`, `quickSamples` or its limits on the agent's resources, so that a check keeps its
 * verdicts when these change. A push check is known by its name alone: endpoints push to that name, whatever its `ttl`.
 */
export function makeProbeTarget(
  address: string,
  family: Endpoint['kind'],
  check: Check,
  connectTo?: string,
): ProbeTarget {
  const via = connectTo === undefined || check.type === 'push' ? {} : { connectTo }
  const text = 'connectTo' in via ? formatDefinition(check, via) : definitionText(check)
  const id = hash('sha256', `["${family}",${JSON.stringify(address)},${text}]`, 'hex').slice(0, 32)
  return { id, address, family, check, ...via }
}

/** The memoized text of each check, because thousands of endpoints share one. */
const TEXTS = new WeakMap<Check, string>()

/** What the id of a target covers of its check. */
export function definitionText(check: Check): string {
  return TEXTS.getOrInsertComputed(check, () => formatDefinition(check, {}))
}

function formatDefinition(check: Check, via: Pick<ProbeTarget, 'connectTo'>): string {
  const {
    name,
    maxConcurrent: _concurrent,
    maxRate: _rate,
    withoutData: _rank,
    whenUnreliable: _reaction,
    sparesManualFailback: _spares,
    quickSamples: _quick,
    keepConnectionMs: _kept,
    isAnyVantageEnough: _any,
    impliedHosts: _hosts,
    isRouted: _routed,
    isStatusWritten: _written,
    ...definition
  } = check as Check & Pick<HttpRequestCheck, 'impliedHosts' | 'isRouted' | 'isStatusWritten'>
  return canonicalText(check.type === 'push' ? { type: check.type, name } : { ...definition, ...via })
}

/** JSON with sorted keys, so that equal values give equal texts. */
function canonicalText(value: unknown): string {
  return JSON.stringify(value, (_key, part: unknown) =>
    typeof part === 'object' && part !== null && !Array.isArray(part)
      ? Object.fromEntries(Object.entries(part).sort(([a], [b]) => (a < b ? -1 : 1)))
      : part,
  )
}
