import { formatName } from '@windrose/dns'
import { windrose } from '../../../../test/support/processes.ts'
import { readTsigKey } from '../../../config/src/zones/tsig-key.ts'

test('keys tsig prints a key that the configuration reads, with a new secret each time', async () => {
  const first = await windrose('keys', 'tsig', 'acme')
  const second = await windrose('keys', 'tsig', 'acme')
  const key = readTsigKey(first.output)
  expect([formatName(key.name), key.algorithm, key.secret.length]).toEqual(['acme.', 'hmac-sha256', 32])
  expect(second.output).not.toBe(first.output)
})

test.each(['a"b', 'a b', 'a..b', 'a'.repeat(64), 'a.'.repeat(96)])('keys tsig refuses the name %s', async (name) => {
  expect(await windrose('keys', 'tsig', name)).toEqual({ code: 2, output: expect.stringContaining('invalid key name') })
})
