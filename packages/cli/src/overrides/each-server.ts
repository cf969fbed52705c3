import type { EffectBody } from '@windrose/api'
import { CommandFailure, print } from '@windrose/terminal'
import { NotFound, ResponseLost } from '../client/request-failures.ts'
import type { DrainHandle, Pipeline } from '../deploy/pipeline.ts'

/* Servers without a store do not tell each other, so the command sends a change to each one that it is given (T7). */

export type GivenServer = Omit<DrainHandle, 'id'>

/** What became of a change at each server. */
export interface Sent<Body> {
  readonly taken: readonly (GivenServer & { readonly body: Body })[]
  readonly failed: readonly (GivenServer & { readonly error: CommandFailure })[]
}

/** Sends a change to one server after the other. The failure of one does not keep it from the rest. */
export async function sendToEach<Body>(
  servers: readonly GivenServer[],
  send: (client: GivenServer['client']) => Promise<Body>,
): Promise<Sent<Body>> {
  const taken: Sent<Body>['taken'][number][] = []
  const failed: Sent<Body>['failed'][number][] = []
  for (const server of servers) {
    try {
      taken.push({ ...server, body: await send(server.client) })
    } catch (error) {
      if (!(error instanceof CommandFailure)) throw error
      failed.push({ ...server, error })
    }
  }
  return { taken, failed }
}

/** The servers that may lack a change. One that had nothing to end does not. */
export function listFailed({ failed }: Sent<unknown>): Sent<unknown>['failed'] {
  return failed.filter(({ error }) => !(error instanceof NotFound))
}

/** Joins the responses of all servers, and warns of those that may lack the change. A change must have been taken. */
export function joinEffects<Body extends EffectBody>({ note }: Pipeline, sent: Sent<Body>): Body {
  const bodies = sent.taken.map(({ body }) => body)
  const first = bodies[0]!
  const all = (list: (body: Body) => readonly string[]): string[] => [...new Set(bodies.flatMap(list))]
  const warnings = all((one) => one.warnings)
  for (const warning of warnings) note(`warning: ${warning}`)
  for (const { api, error } of listFailed(sent))
    note(
      `warning: ${error instanceof ResponseLost ? 'the outcome is unknown' : 'nothing was changed'} at ${api}: ${error.message}`,
    )
  for (const name of first.lostServers ?? [])
    note(`not waiting for ${name}: it is not heard, and its name server answers no queries`)
  const missing = [...first.servers.missing, ...listFailed(sent).map(({ api }) => api!)]
  return { ...first, warnings, servers: { have: bodies.flatMap((one) => one.servers.have), missing } }
}

/** Names the other name servers of the zones, unless the command was given as many as there are. */
export function warnOfOutside({ note }: Pipeline, { outsideServers = [], isAlone }: EffectBody, given: number): void {
  if (outsideServers.length < given) return
  const advice = isAlone
    ? 'if they are windrose servers, name them in WINDROSE_API_FALLBACKS, and repeat the command'
    : 'secondaries get no overrides'
  note(`warning: this may not reach ${outsideServers.join(', ')}: ${advice}`)
}

/** Prints which servers have a change. */
export function printServers(what: string, { servers: { have, missing }, isAlone }: EffectBody): void {
  print(`${what} at ${have.join(', ')}`)
  const remedy = isAlone ? 'repeat the command when they are reachable' : 'they apply it when they are reachable again'
  if (missing.length > 0) print(`not yet at ${missing.join(', ')}: ${remedy}`)
}
