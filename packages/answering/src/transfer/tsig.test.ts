import { composeMessage, type Message, type Name, parseMessage, queryMessage, Rtype, readName } from '@windrose/dns'
import type { TsigKey } from '@windrose/nameserver'
import { readTsigKey } from '../../../config/src/zones/tsig-key.ts'
import { checkTsig, TsigSession } from './tsig.ts'

const NOW = 1_800_000_000
const makeTsigKey = (name: string, secret = 'c2VjcmV0'): TsigKey =>
  readTsigKey(`key "${name}" { algorithm hmac-sha256; secret "${secret}"; };`) as TsigKey
const query = composeMessage(queryMessage({ qname: readName('example.org.') as Name, qtype: Rtype.SOA, id: 77 }))
const answer = composeMessage({ ...(parseMessage(query) as Message), qr: true })

test('a key is read without its comments, and its secret may contain two slashes', () => {
  const text = '# of "ns2"\nkey "a" { /* new */ algorithm hmac-sha256; secret "////AQ=="; }; // end'
  expect(readTsigKey(text)).toMatchObject({ secret: Uint8Array.of(255, 255, 255, 1) })
})

test.each(['', '=', 'A', 'c2VjcmV'])('a secret that is not base64 is refused: "%s"', (secret) => {
  expect(makeTsigKey('a', secret)).toEqual({ problem: 'has no secret in base64' })
})

test('the answer to a signed query is signed with the same key', () => {
  const client = new TsigSession(makeTsigKey('b'), () => NOW * 1000)
  const signed = checkTsig(client.sign(query), [makeTsigKey('a'), makeTsigKey('b', 'b3RoZXI='), makeTsigKey('b')], NOW)!
  const octets = signed.sign(answer)
  expect([signed.isAccepted, client.check(octets), client.isComplete]).toEqual([true, undefined, true])
  expect(octets.length).toBeLessThanOrEqual(answer.length + signed.octets)
})

test('a TSIG record outside the additional section is no signature', () => {
  const signed = Buffer.from(new TsigSession(makeTsigKey('a'), () => NOW * 1000).sign(query))
  // Its record moves to the answer section.
  signed.writeUInt16BE(1, 6)
  signed.writeUInt16BE(0, 10)
  expect(checkTsig(signed, [makeTsigKey('a')], NOW)).toBeUndefined()
  expect(new TsigSession(makeTsigKey('a'), () => NOW * 1000).check(signed)).toMatch(/not signed/)
})

test.each([
  ['BADKEY', makeTsigKey('unknown'), NOW],
  ['BADSIG', makeTsigKey('a', 'b3RoZXI='), NOW],
  ['BADTIME', makeTsigKey('a'), NOW - 301],
  ['BADTIME', makeTsigKey('a'), NOW + 301],
])('a query that is not accepted gets the error %s', (error, key, seconds) => {
  const client = new TsigSession(key, () => seconds * 1000)
  const signed = checkTsig(client.sign(query), [makeTsigKey('a')], NOW)!
  const octets = signed.sign(answer)
  expect([signed.isAccepted, client.check(octets)]).toEqual([false, expect.stringContaining(error)])
  expect(octets.length).toBeLessThanOrEqual(answer.length + signed.octets)
})

/** A signed message whose MAC of 32 octets is cut or padded to this length. */
function withMacLength(signed: Uint8Array, length: number): Uint8Array {
  const octets = Buffer.from(signed)
  const macAt = octets.length - 6 - 32
  const rdlengthAt = octets.indexOf('\x0bhmac-sha256') - 2
  octets.writeUInt16BE(length, macAt - 2)
  octets.writeUInt16BE(octets.readUInt16BE(rdlengthAt) + length - 32, rdlengthAt)
  return Buffer.concat([octets.subarray(0, macAt + length), octets.subarray(-6)])
}

test.each([
  [0, 'BADSIG'],
  [15, 'malformed'],
  [16, 'BADTRUNC'],
  [31, 'BADTRUNC'],
  [33, 'malformed'],
])('a query with %i octets of the right signature is refused as %s', (length, error) => {
  const client = new TsigSession(makeTsigKey('a'), () => NOW * 1000)
  const signed = checkTsig(withMacLength(client.sign(query), length), [makeTsigKey('a')], NOW)
  expect(signed?.isAccepted).not.toBe(true)
  expect(signed === undefined ? 'malformed' : client.check(signed.sign(answer))).toContain(error)
})

test('an answer with a truncated signature is not accepted', () => {
  const client = new TsigSession(makeTsigKey('a'), () => NOW * 1000)
  const signed = checkTsig(client.sign(query), [makeTsigKey('a')], NOW)!
  expect(client.check(withMacLength(signed.sign(answer), 16))).toBe('the signature is wrong')
})
