import { once } from 'node:events'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { buffer } from 'node:stream/consumers'
import * as z from 'zod'

export const ROUTING_KEY = '0123456789abcdef0123456789abcdef'

const keys = { routing_key: z.literal(ROUTING_KEY), dedup_key: z.string().max(255) }

/** From "Send an Alert Event" and "Events API v2 Overview" of PagerDuty. */
const EVENT = z.union([
  z.strictObject({ ...keys, event_action: z.literal('resolve') }),
  z.strictObject({
    ...keys,
    event_action: z.literal('trigger'),
    client: z.string().optional(),
    client_url: z.url().optional(),
    payload: z.strictObject({
      summary: z.string().min(1).max(1024),
      source: z.string().min(1),
      severity: z.enum(['critical', 'error', 'warning', 'info']),
      class: z.string().optional(),
      custom_details: z.object({}).optional(),
    }),
  }),
])

/** From "Create Incoming Webhooks" of Teams, and the reference of Adaptive Cards. */
const CARD = z.strictObject({
  type: z.literal('message'),
  attachments: z.tuple([
    z.strictObject({
      contentType: z.literal('application/vnd.microsoft.card.adaptive'),
      contentUrl: z.null(),
      content: z.object({
        type: z.literal('AdaptiveCard'),
        version: z.literal('1.2'),
        body: z.array(
          z.object({
            type: z.literal('RichTextBlock'),
            inlines: z.array(z.object({ type: z.literal('TextRun'), text: z.string() })),
          }),
        ),
      }),
    }),
  ]),
})

const RULES = { '/v2/enqueue': [EVENT, 512_000], '/teams': [CARD, 28_000] }

/** PagerDuty at /v2/enqueue, a workflow of Teams at /teams, and a plain webhook at every other path. Healthchecks knows GET /known. */
export async function openStandIn() {
  const http = createServer(async (request, response) => {
    if (request.method === 'GET') return response.end(request.url === '/known' ? 'OK' : 'OK (not found)')
    const octets = await buffer(request)
    const body = JSON.parse(octets.toString())
    const [schema, octetsMax] = RULES[request.url] ?? [z.unknown(), Number.POSITIVE_INFINITY]
    if (standIn.refuses(body) || octets.length > octetsMax || !schema.safeParse(body).success)
      return response.writeHead(400).end(`cannot POST ${request.url} ${body.routing_key ?? ''}`)
    standIn.bodies.push(body)
    if (body.event_action === 'trigger') standIn.open.add(body.dedup_key)
    else standIn.open.delete(body.dedup_key)
    response.writeHead(202).end()
    http.emit('accepted')
  }).listen(0, '127.0.0.1')
  await once(http, 'listening')
  const standIn = {
    url: `http://127.0.0.1:${(http.address() as AddressInfo).port}`,
    bodies: [],
    /** The keys of PagerDuty's open alerts. */
    open: new Set<string>(),
    refuses: (_body) => false,
    next: () => once(http, 'accepted'),
    close: () => http.close().closeAllConnections(),
  }
  return standIn
}
