/** The connection phase of the client/server protocol of MySQL and MariaDB. Numbers are little-endian. */

/** The first message of a MySQL or MariaDB server: a greeting, or an error packet. */
type MysqlGreeting =
  { readonly kind: 'greeting'; readonly version: string; readonly offersTls: boolean } | MysqlError | Unreadable

/** A message that answers a login. `length` is its size in octets, `number` its sequence number. */
type MysqlReply =
  | { readonly kind: 'ok' }
  /** The server wants more from the client: `answer` is the payload to send. */
  | { readonly kind: 'challenge'; readonly length: number; readonly number: number; readonly answer: Buffer }
  | MysqlError
  | Unreadable

/** An error packet of a MySQL or MariaDB server. */
export interface MysqlError {
  readonly kind: 'error'
  readonly code: number
  readonly message: string
}

type Unreadable = { readonly kind: 'incomplete' } | { readonly kind: 'foreign' }

/** A packet starts with its length in three octets and its sequence number in one. */
const HEADER_LENGTH = 4
const OK_PACKET = 0x00
const PROTOCOL_10 = 0x0a
const ERROR_PACKET = 0xff
/** The size limit of a packet. No message of the connection phase is this long, so a greater length means another protocol. */
const PACKET_LIMIT = 4096

const CLIENT_LONG_PASSWORD = 0x1
const CLIENT_PROTOCOL_41 = 0x200
const CLIENT_SSL = 0x800
const CLIENT_SECURE_CONNECTION = 0x8000
const CLIENT_PLUGIN_AUTH = 0x8_0000
const UTF8_GENERAL_CI = 33

/** Parses the first message of a server. */
export function parseMysqlGreeting(octets: Buffer): MysqlGreeting {
  const payload = readPacket(octets)
  if ('kind' in payload) return payload
  const end = payload.indexOf(0)
  if (payload[0] !== PROTOCOL_10 || end === -1) return { kind: 'foreign' }
  // After the version: the connection id (4 octets), the first part of the salt (8) and a filler (1).
  const capabilities = end + 16 <= payload.length ? payload.readUInt16LE(end + 14) : 0
  return { kind: 'greeting', version: payload.toString('latin1', 1, end), offersTls: (capabilities & CLIENT_SSL) !== 0 }
}

/** Parses the reply to a login. */
export function parseMysqlReply(octets: Buffer): MysqlReply {
  const payload = readPacket(octets)
  if ('kind' in payload) return payload
  if (payload[0] === OK_PACKET) return { kind: 'ok' }
  // An empty answer means "no password". For ed25519, anything but the 64 octets of a signature is a broken handshake.
  const answer = Buffer.alloc(payload.includes('client_ed25519\0') ? 64 : 0)
  return { kind: 'challenge', length: HEADER_LENGTH + payload.length, number: octets[3]!, answer }
}

/** Returns the payload of the first packet, unless it is an error. Any sequence number will do: some proxies do not start at 0. */
function readPacket(octets: Buffer): Buffer | MysqlError | Unreadable {
  if (octets.length < HEADER_LENGTH) return { kind: 'incomplete' }
  const length = octets.readUIntLE(0, 3)
  if (length === 0 || length > PACKET_LIMIT) return { kind: 'foreign' }
  if (octets.length < HEADER_LENGTH + length) return { kind: 'incomplete' }
  const payload = octets.subarray(HEADER_LENGTH, HEADER_LENGTH + length)
  if (payload[0] !== ERROR_PACKET) return payload
  if (length < 3) return { kind: 'foreign' }
  // After the code there may be `#` and five octets of SQLSTATE. Before the handshake they are usually missing.
  const hasState = length >= 9 && payload[3] === 0x23
  return { kind: 'error', code: payload.readUInt16LE(1), message: payload.toString('utf8', hasState ? 9 : 3) }
}

/** A packet with its length and sequence number. */
export function composeMysqlPacket(number: number, payload: Buffer): Buffer {
  const header = Buffer.alloc(HEADER_LENGTH)
  header.writeUIntLE(payload.length, 0, 3)
  header[3] = number
  return Buffer.concat([header, payload])
}

/** The packet SSLRequest. The TLS handshake follows it. */
export const TLS_REQUEST: Buffer = composeMysqlPacket(1, composeCapabilities(true))

/** The packet COM_QUIT. */
export const QUIT: Buffer = composeMysqlPacket(0, Buffer.from([1]))

/** The packet HandshakeResponse41 for a user without a password. */
export function composeMysqlLogin(user: string, isTls: boolean): Buffer {
  const account = Buffer.from(`${user}\0\0mysql_native_password\0`)
  return composeMysqlPacket(isTls ? 2 : 1, Buffer.concat([composeCapabilities(isTls), account]))
}

function composeCapabilities(isTls: boolean): Buffer {
  const always = CLIENT_LONG_PASSWORD | CLIENT_PROTOCOL_41 | CLIENT_SECURE_CONNECTION | CLIENT_PLUGIN_AUTH
  const octets = Buffer.alloc(32)
  octets.writeUInt32LE(isTls ? always | CLIENT_SSL : always, 0)
  octets.writeUInt32LE(PACKET_LIMIT, 4)
  octets[8] = UTF8_GENERAL_CI
  return octets
}
