import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { EMPTY_SET, type GrowingSet, type Override } from '@windrose/health'
import { SourceRegistry } from '../sources/lists/source-registry.ts'
import { History } from './recorder.ts'

const NOW = Date.parse('2026-03-09T12:00:00Z')

test('an override from a server whose clock is a year ahead is listed, and does not hide the last week', async () => {
  const stateDir = mkdtempSync(join(tmpdir(), 'windrose-history-'))
  const overrides: { set: GrowingSet<Override> } = { set: EMPTY_SET }
  const history = new History({
    stateDir,
    registry: new SourceRegistry(),
    fleet: {
      overrides,
      peers: [],
      capacity: { sites: () => [] },
      problems: { all: [] },
    } as never,
    server: 'fra/ns1',
    counted: () => ({ pools: [], moved: [] }),
    log: {} as never,
    now: () => NOW,
  })
  history.addTold({ slack: 'down' })
  await history.files.flush()
  const override = { id: 'a', createdAt: NOW + 365 * 86_400_000 } as Override
  overrides.set = { made: new Map([['a', override]]), cleared: new Map() }
  await history.stop()
  overrides.set = EMPTY_SET
  expect([...(await history.overrides()).made.keys()]).toEqual(['a'])
  expect(await history.told()).toEqual({ slack: 'down' })
  rmSync(stateDir, { recursive: true })
})
