import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { withSurroundings } from '@windrose/terminal'
import { offerPackage } from './debian-package.ts'
import { openShell } from './ssh.ts'

const dir = mkdtempSync(join(tmpdir(), 'windrose-ssh-'))
afterAll(() => rmSync(dir, { recursive: true }))

/** The script stands in for ssh. */
function withSsh(script, work) {
  rmSync(join(dir, 'ssh'), { force: true })
  if (script !== undefined) writeFileSync(join(dir, 'ssh'), `#!/bin/sh\n${script}`, { mode: 0o755 })
  return withSurroundings({ stdin: {}, env: { PATH: dir } }, work)
}

test.each([
  ['leads ns1 to a lost machine', 'echo hostname 127.0.0.9; echo windrose-output', ['127.0.0.9']],
  ['have sudo without a password', 'echo sudo: a password is required >&2; exit 1', []],
  ['Give it a "Host ns1"', 'echo Could not resolve hostname >&2; exit 255', []],
  ['another sync still runs', 'exit 75', []],
  ['"ssh ns1" failed', 'echo this account has no shell', []],
  ['has no ssh', undefined, []],
])('a login fails with "%s"', async (message, script, forbidden) => {
  await expect(withSsh(script, () => openShell(['ns1'], forbidden))).rejects.toMatchObject({
    code: 3,
    message: expect.stringContaining(message),
  })
})

test.each([
  ['it needs the package for arm64, not amd64', 'upgrade windrose amd64 2 arm64 installed 1'],
  ['the package is bind9, not windrose', 'upgrade bind9 amd64 2 amd64'],
])('a machine with a talkative login refuses a package: %s', async (problem, said) => {
  const offer = withSsh(`echo Welcome; echo windrose-output; echo ${said}`, async () =>
    offerPackage(await openShell(['ns1']), Buffer.of()),
  )
  expect(await offer).toMatchObject({ problem })
})
