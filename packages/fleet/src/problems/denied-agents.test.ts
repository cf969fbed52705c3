import { readServerBody } from '../replication/entries/server-body.ts'
import { findDeniedAgents } from './denied-agents.ts'

const problemsOf = (denied, change = {}) => {
  const peer = { kind: 'agent', vantage: 'sin', name: 'probe', isAlive: true, body: readServerBody({ denied }) }
  return findDeniedAgents([{ ...peer, ...change }], 'prod')
}
const denial = (store, user = 'probe') => ({ store, user })

test('the command adds the rules for the beat and all parts of an agent, and names the stores that have its user', () => {
  const [{ subject, message }] = problemsOf([denial('redis://a'), denial('redis://b', 'other'), denial('redis://c')])
  const own = '~windrose:{prod}:agent:sin/probe'
  expect(subject).toBe('sin/probe')
  expect(message).toContain(' to redis://a, redis://c, ')
  expect(message).toContain(`"ACL SETUSER probe ${own} ${own}:detail ${own}:votes[abcdef] (%R${own} +getrange)"`)
})

test.each(["x/d'; reboot; '", 'probe +@all', '$(reboot)', '', 'x'.repeat(201), 7])(
  'the user name %j does not get into the commands',
  (user) => {
    const [{ message }] = problemsOf([denial('redis://a', user)])
    expect(message.match(/(?:\^user|SETUSER) \S+ ./g)).toEqual(['^user USER /', 'SETUSER USER ~'])
  },
)

test('a lost agent, a server and a malformed report make no such problem', () => {
  const denied = [denial('redis://a')]
  expect(problemsOf(denied, { isAlive: false })).toEqual([])
  expect(problemsOf(denied, { kind: 'server' })).toEqual([])
  for (const report of [undefined, [], 'all', [null], Array(101).fill(denied[0])])
    expect(problemsOf(report)).toEqual([])
})
