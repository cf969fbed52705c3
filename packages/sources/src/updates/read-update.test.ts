import { isWithin, parseMessage, Rclass, Rcode, Rtype } from '@windrose/dns'
import fc from 'fast-check'
import { composeUpdate } from '../testing/update-messages.ts'
import { applyUpdate } from './apply-update.ts'
import { readUpdate, readUpdateZone } from './read-update.ts'

const address = fc.constantFrom('A 192.0.2.1', 'A 192.0.2.2', 'AAAA 2001:db8::1')
const line = fc.oneof(
  address.map((data) => `add www ${data}`),
  address.map((data) => `delete www ${data}`),
  fc.constantFrom('delete www A', 'delete www AAAA', 'delete www ANY'),
)

test('a damaged update is refused, or is read whole and lies in its zone', async () => {
  const damage = fc.array(fc.tuple(fc.nat(), fc.constantFrom(0, 1, 6, 28, 254, 255)), { maxLength: 3 })
  await fc.assert(
    fc.property(fc.array(line), damage, (lines, octets) => {
      const { packet } = composeUpdate(['yxrrset www A', 'nxrrset www ANY', ...lines])
      for (const [at, octet] of octets) packet[at % packet.length] = octet
      const message = parseMessage(packet)
      if ('malformed' in message) return
      const zone = readUpdateZone(message)
      const update = 'rcode' in zone ? zone : readUpdate(zone, message)
      if ('rcode' in update) {
        expect(octets).not.toEqual([])
        expect([Rcode.FORMERR, Rcode.NOTAUTH, Rcode.NOTZONE]).toContain(update.rcode)
        return
      }
      expect([update.prerequisites.length, update.changes.length]).toEqual([
        message.answers.length,
        message.authorities.length,
      ])
      for (const { kind, owner, rclass, rtype } of update.changes) {
        expect(isWithin(owner, zone)).toBe(true)
        expect(rclass).toBe({ add: Rclass.IN, delete: Rclass.NONE, delete_rrset: Rclass.ANY }[kind])
        if (rtype === Rtype.ANY) expect(kind).toBe('delete_rrset')
      }
    }),
    { numRuns: 400 },
  )
})

test('one message has the same effect as its changes one after another', async () => {
  const play = async (messages) => {
    let kept = new Map()
    const records = {
      types: [Rtype.A, Rtype.AAAA],
      listOf: () => 'web',
      read: () => new Map(kept),
      textOf: ({ rdata }) => rdata.join(),
      checkNew: () => undefined,
      replace: async (lists) => {
        kept = lists.get('web')
      },
    }
    for (const lines of messages) {
      const message = parseMessage(composeUpdate(lines).packet)
      await applyUpdate(readUpdate(readUpdateZone(message), message), records, () => [])
    }
    return kept
  }
  await fc.assert(
    fc.property(fc.array(line), async (lines) => {
      expect(await play([lines])).toEqual(await play(lines.map((line) => [line])))
    }),
  )
})
