/** Puts the length of a message in front of it, in two octets, as TCP needs it (RFC 1035 section 4.2.2). */
export function frameMessage(message: Uint8Array): Buffer {
  const framed = Buffer.allocUnsafe(2 + message.length)
  framed[0] = message.length >>> 8
  framed[1] = message.length
  framed.set(message, 2)
  return framed
}

/** Splits the octets of a connection into messages. It holds less than one message, so at most 64 KiB. */
export class FrameReader {
  #rest: Buffer = Buffer.alloc(0)

  /** Returns the messages that these octets complete. */
  read(octets: Buffer): readonly Buffer[] {
    let rest = this.#rest.length === 0 ? octets : Buffer.concat([this.#rest, octets])
    const messages: Buffer[] = []
    while (rest.length >= 2 && rest.length >= 2 + rest.readUInt16BE(0)) {
      const end = 2 + rest.readUInt16BE(0)
      messages.push(rest.subarray(2, end))
      rest = rest.subarray(end)
    }
    this.#rest = rest
    return messages
  }
}
