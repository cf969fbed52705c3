import { formatTokens } from '@windrose/config'
import { hashToken } from '@windrose/system'
import { TestClock } from '../../../../system/src/testing/test-clock.ts'
import { NO_TOKEN_FILE, watchTokenFile } from './token-file.ts'

test('a token file is read while it is new or unreadable, also if its times stay the same, and then only after a change', async () => {
  const clock = new TestClock()
  const info = { ctimeMs: clock.wallMs(), isFile: () => true }
  const fileOf = (name) => Buffer.from(formatTokens([{ name, role: 'operate', sha256: hashToken(name) }]))
  let content = fileOf('amy')
  const watch = watchTokenFile({
    clock,
    disk: { stat: async () => info, read: async () => (content instanceof Error ? Promise.reject(content) : content) },
  })
  let last = NO_TOKEN_FILE
  const namesWith = async (next) => {
    content = next
    last = await watch('tokens.yaml', last)
    return last.tokens.map(({ name }) => name)
  }
  expect(await namesWith(fileOf('amy'))).toEqual(['amy'])
  expect(await namesWith(fileOf('bob'))).toEqual(['bob'])
  await clock.advance(2000)
  expect(await namesWith(new Error('too many open files'))).toEqual([])
  expect(await namesWith(fileOf('bob'))).toEqual(['bob'])
  await clock.advance(2000)
  await namesWith(fileOf('bob'))
  expect(await namesWith(fileOf('eve'))).toEqual(['bob'])
  info.ctimeMs++
  expect(await namesWith(fileOf('eve'))).toEqual(['eve'])
})
