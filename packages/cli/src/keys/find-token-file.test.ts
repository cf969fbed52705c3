import { mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { capture } from '../../../terminal/src/testing/capture.ts'
import { run } from '../run.ts'

let directory: string
beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), 'windrose-tokens-'))
  writeFileSync(join(directory, 'windrose.yaml'), 'control: { tokens: api.yaml }')
})
afterEach(() => rmSync(directory, { recursive: true }))

async function windrose(line: string) {
  const [given, captured] = capture({ directory })
  return { code: await run(line.split(' '), given), ...captured }
}

const make = () => windrose('keys token ann --role read')

test('tokens are made, listed and revoked in the file of the configuration', async () => {
  expect((await make()).stderr).not.toContain('warning')
  expect((await windrose('keys tokens')).stdout).toContain('ann')
  expect((await windrose('keys revoke ann')).code).toBe(0)
  expect(readdirSync(directory)).toEqual(['api.yaml', 'windrose.yaml'])
})

test.each([
  ['tokens.yaml', '{}', 'but the server reads'],
  ['windrose.yaml', 'control: {}', 'no readable configuration'],
  ['windrose.yaml', 'control: [', 'no readable configuration'],
])('if %s is "%s", the token goes to ./tokens.yaml with a warning', async (file, text, warning) => {
  writeFileSync(join(directory, file), text)
  expect(await make()).toMatchObject({ code: 0, stderr: expect.stringContaining(warning) })
  expect(readdirSync(directory)).toEqual(['tokens.yaml', 'windrose.yaml'])
})
