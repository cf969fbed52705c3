import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import fc from 'fast-check'
import { readKubeconfig } from './read-kubeconfig.ts'

const folder = mkdtempSync(join(tmpdir(), 'windrose-kubeconfig-'))
afterAll(() => rmSync(folder, { recursive: true }))

function write(name, value) {
  writeFileSync(join(folder, name), JSON.stringify(value))
  return join(folder, name)
}

const config = (server, user) => ({
  clusters: [{ name: 'unfinished' }, { name: 'a', cluster: { server } }],
  users: [{ name: 'a', user }],
  contexts: [{ name: 'a', context: { cluster: 'a', user: 'a' } }],
})

test('the first file that has a name or a current context wins, and paths are relative to it', () => {
  const files = [
    write('empty', null),
    write('first', { ...config('first', { tokenFile: 'token', exec: { command: 'aws' } }), 'current-context': '' }),
    write('second', { ...config('second', { token: 'other' }), 'current-context': 'a' }),
    write('third', { users: null, 'current-context': 'b' }),
  ]
  expect(readKubeconfig(files, undefined)).toEqual({
    cluster: { server: 'first' },
    user: { tokenFile: join(folder, 'token'), exec: { command: 'aws' } },
  })
})

test('any values are read, or refused in one line that names the file and the key', async () => {
  const user = fc.dictionary(fc.constantFrom('token', 'tokenFile', 'exec', 'as-groups'), fc.jsonValue())
  await fc.assert(
    fc.property(user, (fields) => {
      let result = ''
      try {
        result = readKubeconfig([write('any', config('read', fields))], 'a').cluster.server
      } catch (error) {
        result = error.message
      }
      expect(result).toMatch(/^(read|cannot read the kubeconfig \S+any: users\.0\.user\..+)$/)
    }),
  )
})
