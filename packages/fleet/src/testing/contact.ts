import { type Contact, firstContact, nextContact } from '../votes/contact.ts'

/** The contact of a server at `vantage` that knows these peers. A peer needs only the fields that the test is about. */
export function contactWith(vantage: string, known: readonly object[]): Contact {
  const at = { now: 0, timeMs: 0 }
  const peers = known.map((peer) => ({ states: [], body: {}, ...peer }))
  return nextContact(firstContact(at), { ...at, vantage, peers })
}
