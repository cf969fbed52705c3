import crypto from 'node:crypto'
import { readFileSync, writeFileSync } from 'node:fs'
import { realMachine } from '@windrose/system'
import { createAuthority } from '../../../../agent/src/testing/certificates.ts'
import { loadAccess } from './receiver-files.ts'

jest.mock('node:crypto', () => {
  const real = jest.requireActual('node:crypto')
  return { ...real, X509Certificate: jest.fn((pem) => new real.X509Certificate(pem)) }
})

test('the authorities of a receiver are parsed when their file changes, and only the last text is kept', async () => {
  const { caFile: file, remove } = createAuthority()
  const pem = readFileSync(file, 'utf8')
  const target = { kind: 'url', url: 'https://127.0.0.1/', format: 'json', ca: { file } }
  const parsed = []
  try {
    for (const comment of ['first', 'first', 'second', 'first']) {
      writeFileSync(file, `# ${comment}\n${pem}`)
      crypto.X509Certificate.mockClear()
      await loadAccess(target, realMachine.disk)
      parsed.push(crypto.X509Certificate.mock.calls.length)
    }
  } finally {
    remove()
  }
  expect(parsed).toEqual([1, 0, 1, 1])
})
