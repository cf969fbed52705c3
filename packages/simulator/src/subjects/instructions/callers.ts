import { Rtype } from '@windrose/dns'
import { formatSpan } from '@windrose/text'
import type { ServerMachine } from '../../host/server-machine.ts'
import { OUTSIDE } from '../../layout.ts'
import type { RandomStream } from '../../random-stream.ts'
import { ZONE } from '../../world/configuration.ts'
import { resolve } from '../../world/resolver.ts'
import { ask, type Request, read } from '../../world/user.ts'
import type { World } from '../../world/world.ts'

/** Something that a caller makes and may end. Each has a target of its own, so its effect can be told from all others. */
export interface CallerInstruction {
  /** For people: `a drain of 10.1.70.3 for 40s`. */
  readonly text: string
  readonly forMs: number | undefined
  readonly make: (world: World) => Request
  readonly end: (world: World) => Request
  /** Whether any server can take its end, also one that does not know it. Others respond that there is nothing to end. */
  readonly endsAnywhere?: boolean
  /** Whether servers end it when they see trouble. */
  readonly isDrill?: boolean
  /** Undefined if the server does not answer. */
  readonly isInForce: (world: World, server: ServerMachine) => boolean | undefined | Promise<boolean | undefined>
}

/** A site with no other endpoints than those of the service `ops`, so that its drains leave other subjects alone. */
export const SITE = 'lab'

/** Draws an instruction that a caller gives. `target` is the id of an endpoint of `ops`. */
export function drawInstruction(draw: RandomStream, target: string): CallerInstruction {
  const forMs = draw.pick([30_000, 50_000, 3_600_000])
  return draw.pick([
    () => drain(target, undefined),
    () => drain(target, forMs),
    () => share(target, draw.pick([undefined, forMs])),
    () => alert(target),
    () => alert(target),
    () => challenge(draw.hex(22).slice(1), forMs),
  ])()
}

/** Returns the instruction that drains a target. */
export function drain(target: string, forMs: number | undefined): CallerInstruction {
  return {
    text: `a drain of ${target}${formatFor(forMs)}`,
    forMs,
    make: () => ({ method: 'POST', path: 'overrides', body: { target, ...DRAIN, ...duration(forMs) } }),
    end: () => ({ method: 'DELETE', path: `overrides/${encodeURIComponent(target)}` }),
    isInForce: lacks(target),
  }
}

/** Its clients are spread by a hash, so it is read from the list. A pattern makes the target its own. */
function share(endpoint: string, forMs: number | undefined): CallerInstruction {
  const target = `part-${endpoint.split('.')[3]}*/${SITE}`
  return {
    ...drain(target, forMs),
    text: `a drain of a share of ${target}${formatFor(forMs)}`,
    make: () => ({ method: 'POST', path: 'overrides', body: { target, ...DRAIN, share: 0.3, ...duration(forMs) } }),
    isInForce: async (world, server) =>
      server.dns &&
      (await read(world, server, 'GET /api/v1/overrides'))?.body.overrides.some(
        (override) => override.target === target,
      ),
  }
}

/** Returns the instruction that an alert gives about a target. */
export function alert(target: string): CallerInstruction {
  const notify = (world: World, status: string, endsAt: number): Request => {
    startsAt ??= world.network.wallMs(OUTSIDE)
    const times = { startsAt: new Date(startsAt).toISOString(), endsAt: new Date(endsAt).toISOString() }
    const labels = { alertname: 'Errors', windrose_target: target }
    return { method: 'POST', path: 'alerts?for=5m', body: { alerts: [{ status, labels, ...times }] } }
  }
  let startsAt: number | undefined
  return {
    text: `an alert for ${target}`,
    forMs: 300_000,
    make: (world) => notify(world, 'firing', 0),
    end: (world) => notify(world, 'resolved', world.network.wallMs(OUTSIDE)),
    endsAnywhere: true,
    isInForce: lacks(target),
  }
}

/** Returns the instruction that publishes a challenge for a certificate. */
export function challenge(value: string, forMs: number): CallerInstruction {
  const name = `ops.${ZONE}`
  return {
    text: `the challenge ${value.slice(0, 6)}${formatFor(forMs)}`,
    forMs,
    make: () => ({ method: 'POST', path: 'acme', body: { name, value, ...duration(forMs) } }),
    end: () => ({ method: 'DELETE', path: `acme/${name}?value=${value}` }),
    isInForce: (_, server) => {
      const answer = resolve(server, '_acme-challenge.ops', Rtype.TXT)
      return answer?.rcode === 'NOERROR' ? answer.records.some((record) => record.endsWith(value)) : undefined
    },
  }
}

/** Returns the instruction that starts a drill. `address` is that of the endpoint at SITE. */
export function drill(address: string, forMs: number): CallerInstruction {
  return {
    ...drain(`site:${SITE}`, forMs),
    text: `a drill of ${SITE}${formatFor(forMs)}`,
    make: () => ({ method: 'POST', path: 'drills', body: { site: SITE, ...duration(forMs) } }),
    isDrill: true,
    isInForce: lacks(`ops/${SITE}/${address}`),
  }
}

const DRAIN = { action: 'drain', reason: 'work' }

function lacks(endpoint: string): CallerInstruction['isInForce'] {
  const address = endpoint.split('/')[2]!
  return (world, server) => {
    const answer = ask(world, server, 'ops')
    return answer && !answer.addresses.includes(address)
  }
}

function duration(forMs: number | undefined): object {
  return forMs === undefined ? {} : { for: `${forMs / 1000}s` }
}

function formatFor(forMs: number | undefined): string {
  return forMs === undefined ? '' : ` for ${formatSpan(forMs)}`
}
