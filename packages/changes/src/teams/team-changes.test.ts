import { TEAM_LIMITS } from '@windrose/config'
import { admitTexts, problemsFor } from './team-changes.ts'

test.each([
  [1, TEAM_LIMITS.octets],
  [200, Math.floor(TEAM_LIMITS.sharedOctets / 200)],
])('in a fleet of %i teams, each may send %i bytes', (count, octets) => {
  const admit = (length) => () => admitTexts({ teams: Array(count) }, { 'team.yaml': '#'.repeat(length - 9) })
  expect(admit(octets)).not.toThrow()
  expect(admit(octets + 1)).toThrow('a team of this fleet may have')
})

test('a team sees the errors of others only if it has none itself, and never their lines or warnings', () => {
  const problem = (file, severity) => ({ severity, position: { file } })
  const withLine = (...args) => ({ ...problem(...args), sourceLine: 'text' })
  const others = [withLine('team:mail/team.yaml', 'error'), withLine('windrose.yaml', 'warning')]
  const seenWith = (severity) => problemsFor('shop', [...others, withLine('team:shop/team.yaml', severity)])
  expect(seenWith('error')).toEqual([withLine('team.yaml', 'error')])
  expect(seenWith('warning')).toEqual([withLine('team.yaml', 'warning'), problem('team:mail/team.yaml', 'error')])
})
