import type { Socket } from 'node:net'
import { printListenAddress } from '@windrose/answering'
import type { IncidentBody, OverrideBody, ProblemBody, TransitionBody } from '@windrose/api'
import type { Problem } from '@windrose/dns'
import type { Incident } from '@windrose/fleet'
import { type Override, printOverrideTarget } from '@windrose/health'
import type { LoggedTransition } from '../core/transition-log.ts'

/** Prints epoch milliseconds in the format of the API. Times that a Date cannot hold become the nearest one that it can. */
export function printTime(timeMs: number): string {
  return new Date(Math.max(0, Math.min(timeMs, 8.64e15))).toISOString()
}

function printTimeOrNull(timeMs: number | undefined): string | null {
  return timeMs === undefined ? null : printTime(timeMs)
}

export function printIncident({ worseAt: _, ...incident }: Incident): IncidentBody {
  return {
    ...incident,
    services: incident.services.map(({ moved = null, ...service }) => ({ ...service, moved })),
    firstFailureAt: printTime(incident.firstFailureAt),
    downAt: printTime(incident.downAt),
    cachesExpireAt: printTime(incident.cachesExpireAt),
    servers: incident.servers.map(({ server, answersChangedAt }) => {
      return { server, answersChangedAt: printTimeOrNull(answersChangedAt) }
    }),
    full: incident.full.map(({ site, since, until }) => {
      return { site, since: printTime(since), until: printTimeOrNull(until) }
    }),
    upAt: printTimeOrNull(incident.upAt),
  }
}

export function printOverride(override: Override): OverrideBody {
  const { id, target, action, reason, author, createdAt, startsAt = createdAt, expiresAt } = override
  return {
    id,
    target: printOverrideTarget(target),
    kind: target.kind,
    action,
    ...(override.percent !== undefined && { share: override.percent / 100 }),
    ...(override.drill === true && { drill: true }),
    reason,
    author,
    createdAt: printTime(createdAt),
    startsAt: printTime(startsAt),
    expiresAt: printTimeOrNull(expiresAt),
  }
}

export function printTransition({ at, ...transition }: LoggedTransition): TransitionBody {
  return { ...transition, at: printTime(at) }
}

/** A problem with its position as plain fields. */
export function flattenProblem({ severity, position, message, hint, sourceLine }: Problem): ProblemBody {
  return {
    severity,
    ...position,
    message,
    ...(hint === undefined ? {} : { hint }),
    ...(sourceLine === undefined ? {} : { sourceLine }),
  }
}

/** The problem without its line of the file, for clients without a token. */
export function publicProblem({ sourceLine: _, ...problem }: Problem): ProblemBody {
  return flattenProblem(problem)
}

/** The local address of a request's connection. */
export function printControl({ localAddress: address = '', localPort: port = 0 }: Socket): string {
  return printListenAddress({ address, family: address.includes(':') ? 6 : 4, port })
}
