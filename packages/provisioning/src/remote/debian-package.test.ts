import { execFileSync } from 'node:child_process'
import { mkdtempDisposableSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { asDebianPackage } from './debian-package.ts'

test.each([
  ['has libatomic', 'libatomic.so.1', ['checked']],
  ['lacks libatomic', 'libc.so.6', ['installed libatomic1', 'checked']],
])('a package can check the configuration on a machine that %s', async (_, library, expected) => {
  const folder = mkdtempDisposableSync(join(tmpdir(), 'windrose-deb-'))
  const programs = {
    ldconfig: `echo ${library}`,
    'apt-get': 'for last; do :; done; echo installed $last',
    'dpkg-deb': 'mkdir -p files/usr/lib/windrose/1; cp "$(command -v new-node)" files/usr/lib/windrose/1/node',
    'new-node': 'echo checked',
  }
  for (const [name, text] of Object.entries(programs)) {
    writeFileSync(join(folder.path, name), `#!/bin/sh\n${text}\n`, { mode: 0o755 })
  }
  const env = { PATH: `${folder.path}:/usr/bin:/bin` }
  let output = ''
  const change = async (script, input) => {
    output = execFileSync('sh', ['-ec', script.replace('/var/lib', folder.path)], { input, env, encoding: 'utf8' })
  }
  await asDebianPackage(Buffer.from('!<arch>\ndebian-binary')).checkOn({ change }).finally(folder.remove)
  expect(output.trim().split('\n')).toEqual(expected)
})
