/**
 * The messages of grpc.health.v1.Health/Check. Each is in one gRPC frame: an octet for compression, the length in four octets
 * (big-endian), and the message as protocol buffers.
 */

export const HEALTH_CHECK_PATH = '/grpc.health.v1.Health/Check'

const FRAME_HEADER_LENGTH = 5

/** More than any HealthCheckResponse needs, even with fields of future versions. */
export const HEALTH_RESPONSE_LIMIT = 4096

/** HealthCheckRequest: field 1 is the service's name. */
export function composeHealthRequest(service: string): Buffer {
  const name = Buffer.from(service, 'utf8')
  const message = name.length === 0 ? name : Buffer.concat([Buffer.from([0x0a, ...composeVarint(name.length)]), name])
  const header = Buffer.alloc(FRAME_HEADER_LENGTH)
  header.writeUInt32BE(message.length, 1)
  return Buffer.concat([header, message])
}

/** HealthCheckResponse: field 1 is the status. Returns undefined if the message is invalid, and 0 if the field is missing. */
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
