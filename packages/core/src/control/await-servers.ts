import type { EffectBody } from '@windrose/api'
import type { FleetSet } from '@windrose/fleet'
import type { Instruction, TwoPhaseSet } from '@windrose/store'
import type { Server } from '../server.ts'

/**
 * Returns which servers have a change of a set, this one first. Waits for the live ones, by default half a second at most.
 * Unreachable servers do not delay a change; they get it when they are back.
 */
export async function awaitServers<T extends Instruction>(
  { host, fleet, id }: Pick<Server, 'host' | 'fleet' | 'id'>,
  set: FleetSet<T>,
  hasIt: (known: TwoPhaseSet<T>) => boolean,
  maxMs = 500,
): Promise<EffectBody['servers']> {
  const isWaitedFor = () =>
    fleet.peers.some(({ kind, key, isAlive }) => kind === 'server' && isAlive && !hasIt(set.at(key)))
  for (let waitedMs = 0; waitedMs < maxMs && isWaitedFor(); waitedMs += POLL_MS) await host.clock.sleep(POLL_MS)
  return listServers({ fleet, id }, set, hasIt)
}

/** Like `awaitServers`, without waiting. */
export function listServers<T extends Instruction>(
  { fleet, id }: Pick<Server, 'fleet' | 'id'>,
  set: FleetSet<T>,
  hasIt: (known: TwoPhaseSet<T>) => boolean,
): EffectBody['servers'] {
  const have = [id]
  const missing: string[] = []
  for (const { key, vantage, name } of fleet.roster.members.filter(({ kind }) => kind === 'server')) {
    const names = hasIt(set.at(key)) ? have : missing
    names.push(`${vantage}/${name}`)
  }
  return { have, missing }
}

const POLL_MS = 10
