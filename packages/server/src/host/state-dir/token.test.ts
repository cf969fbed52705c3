import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { tokenFile } from '@windrose/core'
import { pino } from 'pino'
import { instantDisk } from '../../../../system/src/testing/instant-disk.ts'
import { TestClock } from '../../../../system/src/testing/test-clock.ts'
import { followToken } from './token.ts'

test('a new token is accepted without a restart; if it is unusable, the last one stays valid', async () => {
  const dir = mkdtempSync(join(tmpdir(), 'windrose-token-'))
  const lines: string[] = []
  const clock = new TestClock()
  const token = followToken(dir, pino({}, { write: (line: string) => void lines.push(line) }), {
    clock,
    disk: instantDisk,
  })
  writeFileSync(tokenFile(dir), 'another-token-of-some-length\n')
  await clock.advance(1000)
  expect(token()).toBe('another-token-of-some-length')
  writeFileSync(tokenFile(dir), 'short\n')
  await clock.advance(1000)
  expect(token()).toBe('another-token-of-some-length')
  expect(lines[0]).toContain('no token of 16 characters')
  rmSync(dir, { recursive: true })
})
