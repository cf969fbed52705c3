import type { IncomingHttpHeaders } from 'node:http2'
import type { GrpcCheck } from '@windrose/health'
import { printableText } from '@windrose/text'
import { succeedWith } from '../connection.ts'
import type { Probing } from '../probing.ts'
import { reuseConnection } from '../reusable-connection.ts'
import { tlsRequestOf } from '../tls/connection.ts'
import { formatAuthority } from './exchange.ts'
import { openHttp2Stream } from './http2.ts'

/** One call of the health service, by gRPC over HTTP/2 (PROTOCOL-HTTP2.md). */
export function probeGrpc(probing: Probing, check: GrpcCheck): void {
  const { attempt } = probing
  const tls = check.tls === undefined ? undefined : tlsRequestOf(check.tls, check.host, probing, 'h2')
  reuseConnection(probing, check, tls, (connection, keep) => {
    const opened = openHttp2Stream(attempt, connection.socket, {
      method: 'POST',
      scheme: tls === undefined ? 'http' : 'https',
      host: check.host ?? formatAuthority(probing.name, check.port, undefined),
      path: HEALTH_CHECK_PATH,
      headers: {
        'user-agent': 'windrose-agent',
        ...metadataOf(check),
        'content-type': 'application/grpc',
        te: 'trailers',
      },
      body: composeHealthRequest(check.service),
    })
    if (opened === undefined) return
    const { stream, isCutOff, hangUp } = opened
    let head: IncomingHttpHeaders = {}
    let trailers: IncomingHttpHeaders = {}
    let body = Buffer.alloc(0)
    stream.on('response', (headers) => {
      attempt.waitingFor = 'response not complete'
      head = headers
    })
    stream.on('trailers', (headers) => {
      trailers = headers
    })
    stream.on('data', (octets: Buffer) => {
      body = Buffer.concat([body, octets])
      if (body.length > HEALTH_RESPONSE_LIMIT) attempt.fail('not a health response')
    })
    // Wait for `close`, because trailers may arrive after `end`.
    stream.on('close', () => {
      if (isCutOff()) return
      hangUp(keep)
      const problem = findObjection(head, { ...head, ...trailers }, body)
      if (problem === undefined) succeedWith(attempt, 'SERVING', connection)
      else attempt.fail(problem)
    })
  })
}

/** The headers of a check, with names in lower case as HTTP/2 requires (RFC 9113 section 8.2.1). */
function metadataOf({ headers = {} }: GrpcCheck): Record<string, string> {
  return Object.fromEntries(Object.entries(headers).map(([name, value]) => [name.toLowerCase(), value]))
}

/** Why a response fails the check; undefined if it passes. In a response without a message, `trailers` are the same as `head`. */
function findObjection(head: IncomingHttpHeaders, trailers: IncomingHttpHeaders, body: Buffer): string | undefined {
  const status = head[':status' as keyof IncomingHttpHeaders]
  if (Number(status) !== 200) return `status ${status}, expected 200`
  const code = trailers['grpc-status']
  if (code === undefined) return 'not a gRPC answer'
  if (code !== '0') return `gRPC status ${GRPC_STATUSES[Number(code)] ?? printableText(String(code))}`
  const serving = parseHealthResponse(body)
  if (serving === undefined) return 'not a health response'
  return serving === SERVING ? undefined : (SERVING_STATUSES[serving] ?? `serving status ${serving}`)
}

const SERVING = 1

/** The statuses of a HealthCheckResponse, in the order of their numbers. */
const SERVING_STATUSES = ['UNKNOWN', 'SERVING', 'NOT_SERVING', 'SERVICE_UNKNOWN']

const GRPC_STATUSES = (
  'OK CANCELLED UNKNOWN INVALID_ARGUMENT DEADLINE_EXCEEDED NOT_FOUND ALREADY_EXISTS PERMISSION_DENIED RESOURCE_EXHAUSTED ' +
  'FAILED_PRECONDITION ABORTED OUT_OF_RANGE UNIMPLEMENTED INTERNAL UNAVAILABLE DATA_LOSS UNAUTHENTICATED'
).split(' ')

/*
 * The messages of grpc.health.v1.Health/Check. Each is in one gRPC frame: an octet for compression, the length in four octets
 * (big-endian), and the message as protocol buffers.
 */

const HEALTH_CHECK_PATH = '/grpc.health.v1.Health/Check'

const FRAME_HEADER_LENGTH = 5

/** The size limit of a HealthCheckResponse. It has room for fields of future versions. */
const HEALTH_RESPONSE_LIMIT = 4096

/** Encodes a HealthCheckRequest. Field 1 is the service's name. */
export function composeHealthRequest(service: string): Buffer {
  const name = Buffer.from(service, 'utf8')
  const message = name.length === 0 ? name : Buffer.concat([Buffer.from([0x0a, ...composeVarint(name.length)]), name])
  const header = Buffer.alloc(FRAME_HEADER_LENGTH)
  header.writeUInt32BE(message.length, 1)
  return Buffer.concat([header, message])
}

/**
 * Decodes the status of a HealthCheckResponse, which is field 1. Returns undefined if the message is invalid, and 0 if the field is
 * missing.
 */
export function parseHealthResponse(octets: Buffer): number | undefined {
  if (octets.length < FRAME_HEADER_LENGTH || octets[0] !== 0) return undefined
  if (octets.readUInt32BE(1) !== octets.length - FRAME_HEADER_LENGTH) return undefined
  let at = FRAME_HEADER_LENGTH
  const varint = (): number => {
    let value = 0
    for (let i = 0; i < 5; i++) {
      const octet = octets[at++] ?? 0x80
      value += (octet & 0x7f) * 2 ** (7 * i)
      if (octet < 0x80) return value
    }
    at = Number.POSITIVE_INFINITY
    return 0
  }
  let status = 0
  while (at < octets.length) {
    const tag = varint()
    const wireType = tag & 7
    // Read a varint, or skip a field of given length, 8 or 4 octets.
    const value = wireType === 0 || wireType === 2 ? varint() : ({ 1: 8, 5: 4 }[wireType] ?? Number.POSITIVE_INFINITY)
    if (wireType !== 0) at += value
    // If a field occurs twice, the last one counts.
    else if (tag === 8) status = value
  }
  return at === octets.length ? status : undefined
}

function composeVarint(value: number): number[] {
  return value < 0x80 ? [value] : [(value & 0x7f) | 0x80, ...composeVarint(Math.floor(value / 0x80))]
}
