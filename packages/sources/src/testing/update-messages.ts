import { TsigSession } from '@windrose/answering/transfer/tsig'
import { readTsigKey } from '@windrose/config'
import { composeMessage, type Name, Opcode, queryMessage, Rclass, type Rr, Rtype, readName } from '@windrose/dns'
import { readAddress } from '@windrose/ip'
import { type TsigKey, textRdata } from '@windrose/nameserver'

/** A key file as tsig-keygen prints it. */
export function keyFile(name: string, secret = `secret of ${name}`): string {
  return `key "${name}" {\n\talgorithm hmac-sha256;\n\tsecret "${btoa(secret)}";\n};\n`
}

export interface UpdateOptions {
  /** The text of a key file; without it the message is not signed. */
  readonly key?: string
  readonly zone?: string
  /** Of added records. */
  readonly ttl?: number
  readonly timeMs?: number
  readonly edns?: boolean
  /** Replaces fields of the message. */
  readonly message?: object
}

let lastId = 0

/** An UPDATE from lines like those of nsupdate: `add www A 192.0.2.1`, `delete www`, `yxrrset www A`, `nxrrset www ANY`. */
export function composeUpdate(
  lines: readonly string[],
  options: UpdateOptions = {},
): { packet: Uint8Array; session?: TsigSession } {
  const { key, zone = 'gslb.example.com.', timeMs = Date.now(), edns = true, ttl = 60, message } = options
  const apex = readName(zone) as Name
  const answers: Rr[] = []
  const authorities: Rr[] = []
  for (const line of lines) {
    const [verb, owner, type = 'ANY', ...data] = line.split(' ')
    const texts = data.map((text) => Buffer.from(text))
    const rdata = data.length === 0 ? new Uint8Array() : type === 'TXT' ? textRdata(texts) : readAddress(data[0]!)!
    const classes =
      data.length > 0 ? { delete: Rclass.NONE } : { delete: Rclass.ANY, yxrrset: Rclass.ANY, nxrrset: Rclass.NONE }
    const section = verb!.endsWith('rrset') ? answers : authorities
    const rclass = classes[verb] ?? Rclass.IN
    section.push({
      owner: readName(owner!, apex) as Name,
      rtype: Rtype[type],
      rclass,
      ttl: verb === 'add' ? ttl : 0,
      rdata,
    })
  }
  const query = queryMessage({ qname: apex, qtype: Rtype.SOA, id: ++lastId })
  const packet = composeMessage({
    ...query,
    opcode: Opcode.UPDATE,
    answers,
    authorities,
    edns: edns ? query.edns : undefined,
    ...message,
  })
  if (key === undefined) return { packet }
  const session = new TsigSession(readTsigKey(key) as TsigKey, () => timeMs)
  return { packet: session.sign(packet), session }
}
