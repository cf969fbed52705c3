import type { EffectBody } from '@windrose/api'
import { asFailure, CommandFailure, print } from '@windrose/terminal'
import { Forbidden, NotConnected, NotFound, NotReady, ResponseLost, Unauthorized } from '../client/request-failures.ts'
import { awaitConfirmed, awaitRunning, type OverrideChange } from './confirmations.ts'
import type { DeployClient, DrainHandle, Pipeline } from './pipeline.ts'

/* Servers that have no store, or have lost it, do not tell each other. So the command sends a change to each one that it is given (T7). */

/** What a response tells of the servers that a change has reached. */
type Reach = Pick<EffectBody, 'servers' | 'isAlone'>
type GivenServer = Omit<DrainHandle, 'id'>
type Taken<Body> = GivenServer & { readonly body: Body }
type Failed = GivenServer & { readonly error: CommandFailure }

/** What became of a change. `ids` are those of the first server that has taken it, `client` leads to one that responds, and `servers` are those of the fleet. */
export interface SentChange<Body> extends OverrideChange {
  /** At least one. A server that has only repeated the ids of another is left out. */
  readonly taken: readonly Taken<Body>[]
  /** The given servers that may lack the change. */
  readonly failed: readonly Failed[]
}

/**
 * Sends a change to the server in use, and to all others that the command is given unless a store brings it to them. Throws a
 * CommandFailure if no server takes it. A store may have brought it to some of the others, so `send` must do no more when it is repeated.
 * `awaitStore` resolves to the servers of the fleet that the store has not reached; by default it follows overrides.
 */
export async function sendEverywhere<Body extends Reach>(
  pipeline: Pipeline,
  send: (client: DeployClient) => Promise<Body>,
  listIds: (body: Body) => readonly string[],
  awaitStore: (change: OverrideChange) => Promise<readonly string[]> = (change) =>
    awaitConfirmed(pipeline, change, STORE_MS),
): Promise<SentChange<Body>> {
  const { client } = pipeline
  const first = await trySending({ client }, send)
  const [inUse, ...others] = client.split()
  let isFirstGone = false
  if ('error' in first) {
    if (!FAULTS_OF_ONE_SERVER.some((fault) => first.error instanceof fault)) throw first.error
  } else if (!first.body.isAlone || others.length === 0) {
    const { servers } = first.body
    const sent = { client, ids: listIds(first.body), servers, taken: [first], failed: [] }
    if (others.length === 0) return sent
    try {
      const missing = await awaitStore(sent)
      if (missing.length === 0) return { ...sent, servers: { have: [...servers.have, ...servers.missing], missing } }
    } catch (error) {
      pipeline.note(`warning: ${inUse!.api} has taken the change, and then failed: ${asFailure(error).message}`)
      isFirstGone = true
    }
  }
  const rest = await Promise.all(others.map((server) => trySending(server, send)))
  const own = { ...first, ...inUse }
  if (!isFirstGone) return joinOutcomes([own, ...rest], listIds)
  const responding =
    rest.find((outcome) => 'body' in outcome) ??
    rest.find((outcome) => 'error' in outcome && outcome.error instanceof NotFound)
  return { ...(await joinOutcomes([...rest, own], listIds)), client: (responding ?? own).client }
}

/** After any other failure, the request is invalid, or no server is there. */
const FAULTS_OF_ONE_SERVER = [NotFound, NotReady, NotConnected, ResponseLost, Unauthorized, Forbidden]
/** A slow store gets this time, because a drain that is sent to a second server has a second id. */
const STORE_MS = 3000

async function trySending<Body>(
  server: GivenServer,
  send: (client: DeployClient) => Promise<Body>,
): Promise<Taken<Body> | Failed> {
  try {
    return { ...server, body: await send(server.client) }
  } catch (error) {
    if (!(error instanceof CommandFailure)) throw error
    return { ...server, error }
  }
}

async function joinOutcomes<Body extends Reach>(
  outcomes: readonly (Taken<Body> | Failed)[],
  listIds: (body: Body) => readonly string[],
): Promise<SentChange<Body>> {
  const taken = outcomes.filter((outcome) => 'body' in outcome)
  const failures = outcomes.filter((outcome) => 'error' in outcome)
  const failed = failures.filter(({ error }) => !(error instanceof NotFound))
  const [first] = taken
  if (first === undefined) throw (failed[0] ?? failures[0]!).error
  const { isAlone } = first.body
  // A server that had nothing to end is as it should be.
  const unaffected = isAlone ? [] : failures.filter(({ error }) => error instanceof NotFound)
  const unaffectedNames = await Promise.all(unaffected.map(({ client }) => askName(client)))
  const have = [...new Set([...taken.flatMap(({ body }) => body.servers.have), ...unaffectedNames.flat()])]
  const missing = first.body.servers.missing.filter((name) => !have.includes(name))
  const idLists = taken.map(({ body }) => listIds(body).join())
  return {
    client: first.client,
    ids: listIds(first.body),
    servers: { have, missing },
    taken: taken.filter((_, i) => idLists.indexOf(idLists[i]!) === i),
    failed: isAlone || missing.length > 0 ? failed : [],
  }
}

/** The name of a server in its fleet; empty if it does not answer. */
function askName(client: DeployClient): Promise<readonly string[]> {
  return client.call('GET /api/v1/status', { endpoints: 'off' }).then(
    ({ servers }) => servers.slice(0, 1).map(({ vantage, name }) => `${vantage}/${name}`),
    () => [],
  )
}

/** Joins the responses of all servers, and warns of those that may lack the change. */
export function joinEffects<Body extends EffectBody>(
  { note }: Pipeline,
  { taken, failed, servers }: SentChange<Body>,
): Body {
  const first = taken[0]!.body
  const warnings = [...new Set(taken.flatMap(({ body }) => body.warnings))]
  for (const warning of warnings) note(`warning: ${warning}`)
  warnOfFailed(note, failed)
  for (const name of first.lostServers ?? [])
    note(`not waiting for ${name}: it is not heard, and its name server answers no queries`)
  const missing = first.isAlone ? failed.map(({ api }) => api!) : servers.missing
  return { ...first, warnings, servers: { have: servers.have, missing } }
}

/** Says why each of these servers may lack a change. */
export function warnOfFailed(note: Pipeline['note'], failed: readonly Failed[]): void {
  for (const { api, error } of failed)
    note(
      `warning: ${error instanceof ResponseLost ? 'the outcome is unknown' : 'nothing was changed'} at ${api}: ${error.message}`,
    )
}

/** The URLs of those servers that have responded, and so are known to run. */
export function listRefusing(failed: readonly Failed[]): readonly string[] {
  return failed.flatMap(({ api, error }) =>
    error instanceof NotConnected || error instanceof ResponseLost ? [] : api!,
  )
}

/** What to tell the user about servers that lack a change. */
export interface Advice {
  /** For servers that run. */
  readonly running: string
  /** For name servers that the command is not given, and that share no store. */
  readonly outside: string
  /** For servers that do not respond, and share no store. */
  readonly alone: string
  /** For servers that the store has not reached. */
  readonly inFleet: string
}

const ADVICE_TO_REPEAT: Advice = {
  running: 'name all servers in WINDROSE_API and WINDROSE_API_FALLBACKS and repeat the command',
  outside: 'name them in WINDROSE_API_FALLBACKS, and repeat the command',
  alone: 'repeat the command when they are reachable',
  inFleet: 'they apply it when they are reachable again',
}

/** Throws a CommandFailure if a server that is known to run lacks a change. `what` names the change, such as `the drain`. */
export async function refuseLacking(
  pipeline: Pipeline,
  sent: OverrideChange & { readonly failed?: readonly Failed[] },
  what: string,
  advice: Advice = ADVICE_TO_REPEAT,
): Promise<void> {
  const running = await awaitRunning(pipeline, sent, what)
  const lacking = running.length > 0 ? running : listRefusing(sent.failed ?? [])
  if (lacking.length === 0) return
  throw new CommandFailure(
    `${what} has reached ${sent.servers.have.join(', ')}, but not the running ${lacking.join(', ')}. ` +
      `See "windrose status", or ${advice.running}`,
  )
}

/** Names the other name servers of the zones, unless the command was given as many as there are. */
export function warnOfOutside(
  { note }: Pipeline,
  { outsideServers = [], isAlone }: EffectBody,
  given: number,
  advice: Advice = ADVICE_TO_REPEAT,
): void {
  if (outsideServers.length < given) return
  const remedy = isAlone ? `if they are windrose servers, ${advice.outside}` : 'secondaries get no overrides'
  note(`warning: this may not reach ${outsideServers.join(', ')}: ${remedy}`)
}

/** Prints which servers have a change. */
export function printServers(
  what: string,
  { servers: { have, missing }, isAlone }: EffectBody,
  advice: Advice = ADVICE_TO_REPEAT,
): void {
  print(`${what} at ${have.join(', ')}`)
  const remedy = isAlone ? advice.alone : advice.inFleet
  if (missing.length > 0) print(`not yet at ${missing.join(', ')}: ${remedy}`)
}
