import { readServerBody } from '../replication/entries/server-body.ts'
import { findLateProbers } from './late-probers.ts'

const BEHIND = { check: 'web', intervalMs: 5000, realIntervalMs: 18_000, lacks: 'cpu' }
const agent = (name, behind, isAlive = true) => ({
  kind: 'agent',
  vantage: 'ams',
  name,
  isAlive,
  body: readServerBody({ behind }),
})

test('each living prober that falls behind is named, with its real interval and a remedy', () => {
  const peers = [
    agent('a1', { ...BEHIND, lacks: 'descriptors' }),
    agent('a2'),
    agent('a3', { check: 1 }),
    agent('a4', BEHIND, false),
  ]
  expect(findLateProbers({ behind: BEHIND }, peers).map(({ message }) => message)).toEqual([
    expect.stringMatching(
      /^this server runs the check web every 18 s instead of every 5 s: .*keep_connection.*idle time/,
    ),
    expect.stringMatching(/^agent ams\/a1 runs .*LimitNOFILE/),
  ])
})

test('late probes of a team are a problem of that team', () => {
  expect(findLateProbers({}, [agent('a1', { ...BEHIND, owner: 'shop' })])).toMatchObject([
    { about: { team: 'shop' }, message: expect.stringContaining('the check web for team shop every 18 s') },
  ])
})

test('a prober that is on time, but lacks processor time, says what it may overlook', () => {
  const peer = { ...agent('a1'), body: readServerBody({ starved: 40 }) }
  expect(findLateProbers({}, [peer])).toMatchObject([
    { subject: 'ams/a1', message: expect.stringMatching(/for 40 % of the last minute, .* overlook slow responses/) },
  ])
})
