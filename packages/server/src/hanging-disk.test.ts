import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { formatTokens } from '@windrose/config'
import { followGrants } from '@windrose/core'
import { readSavedEndpoints } from '@windrose/sources'
import { cellVerdict, healthOf, isDrained, Verdict } from '@windrose/steering'
import { guardDisk, hashToken, realDisk, realMachine } from '@windrose/system'
import { until } from '../../store/src/testing/until.ts'
import { TestClock } from '../../system/src/testing/test-clock.ts'
import { CONFIG, openFixture, type ServerFixture } from './testing/server.ts'

let server: ServerFixture
let hang: Promise<void> | undefined
let endHang: () => void
afterEach(() => {
  endHang()
  return server.close()
})

/** The calls that would have stopped the thread during the hang. */
const blocked: string[] = []
const hangingDisk = Object.fromEntries(
  Object.entries(realDisk).map(([name, call]) => [
    name,
    (...args) => {
      if (hang === undefined) return call(...args)
      if (!/Sync$|^read[A-Z]/.test(name)) return hang.then(() => call(...args))
      blocked.push(`${name} ${args[0]}`)
      return call(...args)
    },
  ]),
)

test('while the disk hangs, verdicts, endpoints, drains and tokens work, and status says what is not saved', async () => {
  const clock = new TestClock()
  const diskClock = new TestClock()
  server = await openFixture(CONFIG, { clock, host: { disk: guardDisk(hangingDisk, diskClock) } })
  const { fleet, sources, directory } = server
  writeFileSync(
    join(directory, 'tokens.yaml'),
    formatTokens([{ name: 'amy', role: 'operate', sha256: hashToken('a') }]),
  )
  server.writeConfig(`${CONFIG}control: { tokens: tokens.yaml }\n`)
  await server.reloader.reload('api')
  followGrants(() => 'own', server)
  const list = (source, address) =>
    sources.replace({ source, site: 'fra', author: 'me', lists: new Map([['web', [{ address }]]]), forMs: 600_000 })
  await list('before', '198.51.100.1')
  await until(() => diskClock.pending === 0)

  hang = new Promise((resolve) => {
    endHang = resolve
  })
  await clock.advance(15_000)
  const drain = { id: 'd', action: 'drain', target: { kind: 'site', site: 'iad' }, author: '', reason: '' }
  const responses = [
    list('during', '198.51.100.2'),
    fleet.change(fleet.overrides, {
      made: [{ ...drain, createdAt: clock.wallMs(), expiresAt: clock.wallMs() + 600_000 }],
    }),
  ]
  await clock.advance(1000)
  await server.report('198.51.100.2', Verdict.up)
  const { table, configuration } = fleet.endpointIndex
  const cellOf = (address) =>
    healthOf(
      table.health,
      configuration.endpoints.findIndex((row) => row.endpoint.label === address),
    )
  expect([cellVerdict(cellOf('198.51.100.2')), isDrained(cellOf('192.0.2.2'))]).toEqual([Verdict.up, true])

  await diskClock.advance(5000)
  await Promise.all(responses)
  const notSaved = () => fleet.problems.all.map(({ kind }) => kind).filter((kind) => kind.endsWith('_not_saved'))
  expect(notSaved().sort()).toEqual(['sources_not_saved', 'state_not_saved'])
  expect([blocked, server.tokens.current]).toMatchObject([[], [{ name: 'amy' }]])

  endHang()
  while (notSaved().length > 0) await clock.advance(100)
  expect(readSavedEndpoints(realMachine, server.stateDir, server.log)).toHaveLength(2)
})
