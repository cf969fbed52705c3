import type { Readable } from 'node:stream'
import { parseRequest, ROUTES } from '@windrose/api'
import { ApiError, authorOf } from '@windrose/core'
import { type Clock, SharedUsage, TimeSlice } from '@windrose/system'
import { printableText } from '@windrose/text'
import type { FastifyInstance, FastifyRequest } from 'fastify'
import { NotificationSplitter } from './split-notification.ts'
import { REASON_MAX, type ReceivedAlert } from './target-drain.ts'

/** What is kept of an alert while its notification is read. */
export interface SentAlert extends Omit<ReceivedAlert, 'key'> {
  readonly isFiring: boolean
  /** The label `windrose_target`; empty without it. */
  readonly target: string
  /** As JSON, in the order of their names. */
  readonly labels: string
}

/** Calls `use` with the alerts of a request. Their memory counts until it is done, also if the caller has hung up. */
export type WithAlerts = <T>(request: FastifyRequest, use: (alerts: readonly SentAlert[]) => Promise<T>) => Promise<T>

/** Reads the JSON bodies of a scope as notifications. Callers share `mebibytes` of memory for them. */
export function parseNotifications(scope: FastifyInstance, clock: Clock, mebibytes = 256): WithAlerts {
  const readings = new WeakMap<FastifyRequest, Reading>()
  const usage = new SharedUsage()
  const max = mebibytes * 1024 * 1024
  const tooLarge = `the notification has more than ${mebibytes} MiB or ${max / ALERT_OCTETS} alerts: set max_alerts in Alertmanager`

  function take(reading: Reading, octets: number): void {
    if (reading.isClosed) throw new ApiError(400, 'the connection was closed')
    if (reading.octets + octets > max) throw new ApiError(413, tooLarge)
    const overuse = usage.findOveruse(READING, reading.author, octets, max)
    if (overuse !== undefined) throw new ApiError(503, `${overuse}: try again later`)
    usage.add(READING, reading.author, octets)
    reading.octets += octets
  }

  scope.addHook('preParsing', async (request, { raw }) => {
    const author = authorOf(request.caller, 'alertmanager')
    const reading: Reading = { author, octets: 0, alerts: [], isClosed: raw.closed }
    readings.set(request, reading)
    raw.once('close', () => {
      reading.isClosed = true
      usage.add(READING, author, -reading.octets)
    })
  })
  scope.removeContentTypeParser('application/json')
  scope.addContentTypeParser('application/json', async (request: FastifyRequest, stream: Readable) => {
    const reading = readings.get(request)!
    const { body, alerts } = await readNotification(stream, new TimeSlice(clock), (octets) => take(reading, octets))
    reading.alerts = alerts
    return body
  })
  return (request, use) => {
    const reading = readings.get(request)!
    const { author, octets, alerts, isClosed } = reading
    if (isClosed) usage.add(READING, author, octets)
    reading.octets = 0
    return use(alerts).finally(() => usage.add(READING, author, -octets))
  }
}

interface Reading {
  readonly author: string
  /** What is given back when the connection closes. */
  octets: number
  alerts: readonly SentAlert[]
  isClosed: boolean
}

/**
 * Reads a notification while it arrives. `body` has its other fields, and no alerts. `take` is called with the memory that it needs,
 * in octets, and throws if there is no more. Throws an ApiError if the notification is invalid.
 */
async function readNotification(
  stream: Readable,
  slice: TimeSlice,
  take: (octets: number) => void,
): Promise<{ readonly body: unknown; readonly alerts: readonly SentAlert[] }> {
  const splitter = new NotificationSplitter()
  const cut: (SentAlert | { readonly problem: string })[] = []
  // An error must not close the connection before the caller has its response.
  for await (const chunk of stream.setEncoding('utf8').iterator({ destroyOnReturn: false })) {
    const pieces = splitter.split(chunk)
    take(Math.max(chunk.length, pieces.length * ALERT_OCTETS))
    for (const piece of pieces) {
      cut.push(readAlert(parse(piece)))
      if (slice.isOver) await slice.next()
    }
  }
  if (splitter.rest === '') throw new ApiError(400, 'the body is empty')
  const body = parse(splitter.rest)
  const { alerts: listed } = Object(body) as { readonly alerts?: unknown }
  if (!Array.isArray(listed)) return { body, alerts: [] }
  const alerts = listed.map((sent: unknown, i) => {
    const alert = cut[(Object(sent) as { readonly cut: number }).cut] ?? { problem: 'expected an object' }
    if ('problem' in alert) throw new ApiError(400, `invalid alerts[${i}]: ${alert.problem}`)
    return alert
  })
  return { body: { ...(body as object), alerts: [] }, alerts }
}

function readAlert(sent: unknown): SentAlert | { readonly problem: string } {
  const read = parseRequest(ROUTES['POST /api/v1/alerts'].input.shape.alerts.element, sent as object)
  if ('problem' in read) return read
  const { status, labels, annotations, startsAt, endsAt } = read.value
  return {
    isFiring: status === 'firing',
    target: labels['windrose_target'] ?? '',
    labels: JSON.stringify(Object.entries(labels).sort(([a], [b]) => (a < b ? -1 : 1))),
    name: printableText(labels['alertname'] ?? 'without a name', NAME_MAX),
    summary: printableText(annotations?.['summary'] ?? '', REASON_MAX),
    start: Math.max(0, startsAt),
    end: Math.max(0, startsAt, endsAt),
  }
}

function parse(text: string): unknown {
  try {
    return JSON.parse(text.replace(/^\uFEFF/, ''))
  } catch {
    throw new ApiError(400, 'the body is not JSON')
  }
}

const READING = 'octets in notifications that are being read'
const NAME_MAX = 100
/** The least that an alert counts for. */
const ALERT_OCTETS = 512
