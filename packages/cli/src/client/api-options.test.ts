import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { localApi } from './api-options.ts'

test('a command uses the address of a running server, and the default port if that server is gone', () => {
  const folder = mkdtempSync(join(tmpdir(), 'windrose-api-'))
  process.env['WINDROSE_STATE_DIR'] = folder
  expect(localApi()).toBe('http://127.0.0.1:8053')
  writeFileSync(join(folder, 'api'), `${process.pid} http://127.0.0.1:9000\n`)
  expect(localApi()).toBe('http://127.0.0.1:9000')
  writeFileSync(join(folder, 'api'), '999999999 http://127.0.0.1:9000\n')
  expect(localApi()).toBe('http://127.0.0.1:8053')
  delete process.env['WINDROSE_STATE_DIR']
  rmSync(folder, { recursive: true })
})
