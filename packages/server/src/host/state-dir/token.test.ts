import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { realClock } from '@windrose/system'
import { pino } from 'pino'
import { tokenFile } from '../../control/access/grants.ts'
import { followToken } from './token.ts'

test('a new token is accepted without a restart; if it is unusable, the last one stays valid', async () => {
  const dir = mkdtempSync(join(tmpdir(), 'windrose-token-'))
  const lines: string[] = []
  const token = followToken(dir, pino({}, { write: (line: string) => void lines.push(line) }), realClock)
  const first = token()
  writeFileSync(tokenFile(dir), 'another-token-of-some-length\n')
  while (token() === first) await sleep(50)
  expect(token()).toBe('another-token-of-some-length')
  writeFileSync(tokenFile(dir), 'short\n')
  while (lines.length === 0) {
    token()
    await sleep(50)
  }
  expect(token()).toBe('another-token-of-some-length')
  expect(lines[0]).toContain('no token of 16 characters')
  rmSync(dir, { recursive: true })
})
