import { readServerBody } from '../replication/entries/server-body.ts'
import { findLimitedChecks } from './limited-checks.ts'

const QUOTA = { check: 'web', address: '192.0.2.1', sign: 'requests', intervalMs: 5000, usualIntervalMs: 5000 }
const peer = (limited, isAlive = true) => ({ isAlive, body: readServerBody({ limited }) })

test('the limits that several vantages meet for one check are one problem, which names the slowest address', () => {
  const firewall = { ...QUOTA, address: '192.0.2.2', sign: 'connections', intervalMs: 10_000, owner: 'shop' }
  expect(findLimitedChecks([QUOTA], [peer([firewall]), peer([{ ...QUOTA, check: 'old' }], false)])).toEqual([
    {
      level: 'warn',
      subject: 'web',
      about: { team: 'shop' },
      message:
        '192.0.2.2 rejects new connections at the usual pace, as "ufw limit" does, so the check web probes it every 10 s instead of every 5 s, and may find a failure late',
    },
  ])
})

test('a limit that only extra probes have met says so', () => {
  expect(findLimitedChecks([QUOTA], [peer('malformed')])[0].message).toContain('sends it fewer extra probes')
})
