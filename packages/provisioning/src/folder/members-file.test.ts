import { CommandFailure } from '@windrose/terminal'
import fc from 'fast-check'
import { formatMembers, readMembers } from './members-file.ts'

const label = fc.oneof(fc.stringMatching(/^[a-z][a-z\d]{0,8}$/), fc.constantFrom('no', 'null', 'on', 'true'))
const address = fc
  .record({ port: fc.integer({ min: 1, max: 65_535 }), host: fc.integer({ min: 1, max: 254 }), isSix: fc.boolean() })
  .map(({ port, host, isSix }) => ({
    address: isSix ? `2001:db8::${host}` : `192.0.2.${host}`,
    family: isSix ? 6 : 4,
    port,
  }))
const server = fc.record({
  name: label,
  vantage: label,
  addresses: fc.array(address, { minLength: 1, maxLength: 2 }),
  hasStore: fc.boolean(),
})
const members = fc.record({
  zone: label.map((name) => `${name}.example`),
  servers: fc.uniqueArray(server, { selector: ({ name }) => name }),
  agents: fc.uniqueArray(label),
})

test('the record of a fleet is read as it was written', async () => {
  await fc.assert(
    fc.property(members, (drawn) => void expect(readMembers('file', formatMembers(drawn))).toEqual(drawn)),
  )
})

test('a damaged record is read or refused, and never crashes the command', async () => {
  await fc.assert(
    fc.property(members, fc.nat(), fc.nat(20), fc.string(), (drawn, place, length, inserted) => {
      const text = formatMembers(drawn)
      const at = place % text.length
      try {
        readMembers('file', text.slice(0, at) + inserted + text.slice(at + length))
      } catch (error) {
        expect(error).toBeInstanceOf(CommandFailure)
      }
    }),
  )
})

test.each([
  ['- ns1', 'expected keys and values in the file'],
  ['servers: ns1', 'expected keys and values in servers'],
  ['zone: x', 'invalid zone "x"'],
  ['servers: { ns1: { vantage: fra, addresses: [], store: true } }', 'invalid server "ns1"'],
  ['servers: { ns1: { vantage: fra, addresses: [192.0.2.1:53], store: yes } }', 'invalid server "ns1"'],
  ['servers: { ../x: { vantage: fra, addresses: [192.0.2.1:53], store: true } }', 'invalid server name'],
  ['agents: ["a;b"]', 'invalid agent'],
  ['#'.repeat(65_537), 'more than 65536 characters'],
])('record %# is refused with its reason', (text, reason) => {
  expect(() => readMembers('file', text)).toThrow(`file: ${reason}`)
})
