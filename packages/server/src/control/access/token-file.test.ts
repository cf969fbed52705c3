import { hashToken, printTokens } from '@windrose/config'
import { TestClock } from '../../../../system/src/testing/test-clock.ts'
import { NO_TOKENS, watchTokenFile } from './token-file.ts'

test('a token file is read while it is new or unreadable, also if its times stay the same, and then only after a change', async () => {
  const clock = new TestClock()
  const info = { ctimeMs: clock.wallMs() }
  const fileOf = (name) => Buffer.from(printTokens([{ name, role: 'operate', sha256: hashToken(name) }]))
  let content = fileOf('amy')
  const watch = watchTokenFile({ clock, disk: { statSync: () => info, readRegularFile: () => content } })
  let last = NO_TOKENS
  const namesWith = (next) => {
    content = next
    last = watch('tokens.yaml', last)
    return last.tokens.map(({ name }) => name)
  }
  expect(namesWith(fileOf('amy'))).toEqual(['amy'])
  expect(namesWith(fileOf('bob'))).toEqual(['bob'])
  await clock.advance(2000)
  expect(namesWith({ problem: 'too many open files' })).toEqual([])
  expect(namesWith(fileOf('bob'))).toEqual(['bob'])
  await clock.advance(2000)
  namesWith(fileOf('bob'))
  expect(namesWith(fileOf('eve'))).toEqual(['bob'])
  info.ctimeMs++
  expect(namesWith(fileOf('eve'))).toEqual(['eve'])
})
