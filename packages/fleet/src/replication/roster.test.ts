import { Roster } from './roster.ts'

const LOST = { at: 1000, left: false }

function missed(roster, stores = [{}]) {
  const keys = new Map(['server:ams/ns1', 'agent:sin/a', 'agent:sin/b'].map((key) => [key, []]))
  const options = { self: { vantage: 'ams', name: 'ns1' }, stores, trust: () => keys, saved: { roster } }
  const opened = new Roster(options, { share: () => ({ publish: () => undefined }) })
  opened.update(new Map(), [], 0, 5000)
  return opened.members.map(({ key, ageMs }) => `${key} ${ageMs}`)
}

test('a server misses neither itself, nor a member that is not listed, nor one that was never heard', () => {
  expect(missed({ 'server:ams/ns1': LOST, 'agent:sin/a': LOST, 'agent:sin/c': LOST })).toEqual(['agent:sin/a 4000'])
})

test('a server that no longer has stores misses nobody', () => {
  expect(missed({ 'agent:sin/a': LOST }, [])).toEqual([])
})

test('a malformed entry of the roster is dropped, and a time in the future gives no negative age', () => {
  expect(missed({ 'agent:sin/a': { at: 'Friday' }, 'agent:sin/b': { at: 9000 } })).toEqual(['agent:sin/b 0'])
  expect(missed(undefined)).toEqual([])
})

test('the unheard servers are the others that the keys list by name, and that nobody remembers', () => {
  const listed = ['server:ams/ns1', 'server:fra/ns2', 'server:iad/ns3', 'server:sin/*', 'agent:sin/a']
  const keys = new Map(listed.map((key) => [key, []]))
  const saved = { roster: { 'server:fra/ns2': LOST } }
  const options = { self: { vantage: 'ams', name: 'ns1' }, stores: [{}], trust: () => keys, saved }
  const roster = new Roster(options, { share: () => ({ publish: () => undefined }) })
  roster.update(new Map(), [], 0, 5000)
  expect(roster.unheardServers).toEqual(['iad/ns3'])
})
