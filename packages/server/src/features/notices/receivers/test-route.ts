import { once } from 'node:events'
import type { Output } from '@windrose/api'
import type { NotifyTarget } from '@windrose/config'
import { within } from '@windrose/system'
import { authorOf } from '../../../control/access/caller.ts'
import { printTime } from '../../../control/print-values.ts'
import { ApiError } from '../../../core/api-error.ts'
import type { Server } from '../../../core/server.ts'
import { dashboardUrl } from '../../status/dashboard-url.ts'
import type { Message } from './formats.ts'
import { type OnResult, printReceiver, Receivers } from './receivers.ts'

type Tested = Output<'POST /api/v1/notify/test'>['receivers'][number]
type Outcome = Pick<Tested, 'result' | 'reason'>

/** `windrose notify test`: sends each receiver of this server a marked message, and then its end. */
export function addTestRoute(server: Server, onResult: OnResult): void {
  const { routes, served, lifecycle, host, log } = server
  const receivers = new Receivers(server)
  let running: Promise<readonly Tested[]> | undefined

  async function test(target: NotifyTarget, start: Message, hold: () => Promise<unknown>): Promise<Outcome> {
    const send = (message: Message): Promise<Error | undefined> =>
      receivers.send(target, message, false).then(
        () => undefined,
        (error: Error) => error,
      )
    const refusal = await send(start)
    if (refusal === undefined) await hold()
    // An alert of PagerDuty never ends by itself, and may be open although the response was lost.
    const needsEnd = refusal === undefined || formatOf(target) === 'pagerduty'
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

  lifecycle.onStop(() => running)
  routes.add('POST /api/v1/notify/test', async ({ commands, holdSeconds }, { caller, signal }) => {
    if (running !== undefined) throw new ApiError(409, 'another test of the receivers is running: wait for its end')
    const by = authorOf(caller, undefined)
    log.info({ event: 'notification_test', by }, `test of the receivers requested by ${by}`)
    const start = composeTest(server, by)
    // The end is sent early if the caller leaves or the server stops.
    const early = AbortSignal.any([signal, lifecycle.stopping])
    const aborted = once(early, 'abort')
    const hold = async (): Promise<unknown> =>
      holdSeconds > 0 && !early.aborted && within(host.clock, holdSeconds * 1000, aborted)
    const { notify } = served.current.compiled.configuration
    running = Promise.all(
      notify.map(async (target) => ({
        receiver: printReceiver(target, notify),
        format: formatOf(target),
        ...(await (target.kind === 'command' && !commands ? skip(target) : test(target, start, hold))),
      })),
    )
    try {
      return { server: server.id, receivers: await running }
    } finally {
      running = undefined
    }
  })
}

function formatOf(target: NotifyTarget): string {
  return target.kind === 'command' ? 'command' : target.format
}

/** It has an incident without a site, so that programs which read other notices find their fields. */
function composeTest({ id, host, served }: Server, by: string): Message {
  const now = host.clock.wallMs()
  const at = printTime(now)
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
    link: `${dashboardUrl(served.current.compiled.configuration.control)}/#now`,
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

function endOf(start: Message, now: number): Message {
  const text = `TEST: the test of windrose server ${start.subject} is over.`
  return { ...start, status: 'up', text, incident: { ...start.incident, upAt: printTime(now) } }
}
