import { once } from 'node:events'
import type { Output } from '@windrose/api'
import type { Configuration, NotifyTarget, ReceiverUrl } from '@windrose/config'
import { ApiError, authorOf, type Caller, formatTime, requireTeam, type Server } from '@windrose/core'
import { within } from '@windrose/system'
import { formatList, printableText } from '@windrose/text'
import { linkToNow } from '../../status/dashboard-url.ts'
import type { Notification } from '../formats/format.ts'
import { receiverFormatName, receiverFormatOf } from '../formats/formats.ts'
import { formatReceiver, formatReceiverUrl, type OnResult, Receivers } from './receivers.ts'

type Results = Output<'POST /api/v1/notify/test'>
type Tested = Results['receivers'][number]
type Outcome = Pick<Tested, 'result' | 'reason'>

interface TestRequest {
  readonly team?: string
  readonly receiver?: string | undefined
  readonly commands: boolean
  readonly heartbeats?: boolean
  readonly holdSeconds: number
}

/** `windrose notify test`: sends the chosen receivers of this server a marked message, and then its end. */
export function addTestRoute(server: Server, onResult: OnResult): void {
  const { routes, served, lifecycle, host, log } = server
  const receivers = new Receivers(server)
  /** By team, so that the held test of one blocks no other. */
  const running = new Map<string | undefined, Promise<readonly Tested[]>>()

  async function test(
    target: NotifyTarget,
    start: Notification,
    hold: () => Promise<unknown>,
    signal: AbortSignal,
  ): Promise<Outcome> {
    const send = (message: Notification): Promise<Error | undefined> =>
      receivers.send(target, message, { signal }).then(
        () => undefined,
        (error: Error) => error,
      )
    const refusal = await send(start)
    if (refusal === undefined) await hold()
    // The alert may be open although the response was lost.
    const needsEnd = refusal === undefined || receiverFormatOf(target).needsEnd
    const endRefusal = needsEnd ? await send(endOf(start, host.clock.wallMs())) : undefined
    onResult(target, refusal ?? endRefusal)
    const reason =
      refusal?.message ??
      (endRefusal && `the test arrived, but its end did not, so resolve it by hand: ${endRefusal.message}`)
    return { result: reason === undefined ? 'accepted' : 'failed', reason: reason ?? null }
  }

  async function skip(target: NotifyTarget): Promise<Outcome> {
    const reason = await host.checkReceiver(target)
    return { result: reason === undefined ? 'skipped' : 'failed', reason: reason ?? null }
  }

  async function callHeartbeat(target: ReceiverUrl, position: number, all: readonly ReceiverUrl[]): Promise<Tested> {
    const name = formatReceiverUrl(target)
    const isShared = all.some((other) => other !== target && formatReceiverUrl(other) === name)
    const named = { receiver: isShared ? `${name} #${position + 1}` : name, format: 'heartbeat' }
    try {
      return { ...named, result: 'accepted', reason: null, reply: await host.sendHeartbeat(target) }
    } catch (error) {
      return { ...named, result: 'failed', reason: (error as Error).message }
    }
  }

  async function run(
    request: TestRequest,
    { caller, signal }: { readonly caller: Caller | undefined; readonly signal: AbortSignal },
  ): Promise<Results> {
    const { team, commands, heartbeats, holdSeconds } = request
    if (heartbeats && (commands || holdSeconds > 0 || request.receiver !== undefined))
      throw new ApiError(
        400,
        '"heartbeats" tests only the heartbeats: leave out "receiver", "commands" and "holdSeconds"',
      )
    const { configuration } = served.current.compiled
    const chosen = chooseReceivers(configuration, request)
    if (running.has(team)) throw new ApiError(409, 'another test of the receivers is running: wait for its end')
    const by = authorOf(caller, undefined)
    log.info({ event: 'notification_test', by }, `test of the receivers requested by ${by}`)
    const start = composeTest(server, by)
    // The end is sent early if the caller leaves or the server stops.
    const early = AbortSignal.any([signal, lifecycle.stopping])
    const aborted = once(early, 'abort')
    const hold = async (): Promise<unknown> =>
      holdSeconds > 0 && !early.aborted && within(host.clock, holdSeconds * 1000, aborted)
    // A slow mail server must not hold up a stop, or the next test.
    const givenUp = new AbortController()
    const results = Promise.all(
      heartbeats
        ? (configuration.heartbeats ?? []).map(callHeartbeat)
        : chosen.map(async (target) => ({
            receiver: formatReceiver(target, configuration.notify),
            format: receiverFormatName(target),
            ...(await (target.kind === 'command' && !commands
              ? skip(target)
              : test(target, start, hold, givenUp.signal))),
          })),
    )
    void aborted
      .then(() => within(host.clock, LAST_MAIL_MS, results))
      .finally(() => givenUp.abort())
      .catch(() => undefined)
    running.set(team, results)
    try {
      return { server: server.id, receivers: await results }
    } finally {
      running.delete(team)
    }
  }

  lifecycle.onStop(() => Promise.all(running.values()))
  routes.add('POST /api/v1/notify/test', run)
  routes.add('POST /api/v1/teams/{team}/notify/test', run)
}

/** Throws an ApiError for an unknown team or receiver. */
function chooseReceivers(configuration: Configuration, { team, receiver }: TestRequest): readonly NotifyTarget[] {
  if (team !== undefined) requireTeam(configuration, team)
  const allowed = configuration.notify.filter((target) => team === undefined || target.team === team)
  if (receiver === undefined || allowed.length === 0) return allowed
  const names = allowed.map((target) => formatReceiver(target, configuration.notify))
  if (names.includes(receiver)) return [allowed[names.indexOf(receiver)]!]
  const known = formatList(
    names.map((name) => `"${name}"`),
    NAMES_MAX,
  )
  const owner = team === undefined ? 'this server' : `team ${team}`
  throw new ApiError(404, `there is no receiver "${printableText(receiver, 200)}": ${owner} has ${known}`)
}

const NAMES_MAX = 20
/** A mail server that is not slow has taken the end of the test by then. */
const LAST_MAIL_MS = 5000

/** It has an incident without a site, so that programs which read other notifications find their fields. */
function composeTest({ id, host, served }: Server, by: string): Notification {
  const now = host.clock.wallMs()
  const at = formatTime(now)
  const times = { firstFailureAt: at, downAt: at, cachesExpireAt: at, upAt: null }
  return {
    status: 'down',
    kind: 'test',
    // A test takes the route of a real page.
    severity: 'page',
    subject: id,
    seenFrom: [],
    update: 0,
    text: `TEST: ${by} is testing the notifications of windrose server ${id}. This is not an outage.`,
    link: linkToNow(served.current.compiled.configuration.control),
    incident: {
      id: `test-${now}`,
      site: '',
      services: [],
      reason: 'test',
      servers: [],
      full: [],
      isRemoved: false,
      ...times,
    },
  }
}

function endOf(start: Notification, now: number): Notification {
  const text = `TEST: the test of windrose server ${start.subject} is over.`
  return { ...start, status: 'up', text, incident: { ...start.incident, upAt: formatTime(now) } }
}
