import { setImmediate } from 'node:timers/promises'
import { type Name, readName } from '@windrose/dns'
import { sendNotify } from './send-notify.ts'

afterEach(() => void jest.useRealTimers())

test('if the system refuses to send a NOTIFY, the result states why', async () => {
  jest.useFakeTimers({ doNotFake: ['nextTick', 'setImmediate'] })
  // A broadcast address: the system refuses it for sockets without the option.
  const to = { address: '127.255.255.255', family: 4, port: 53 } as const
  const apex = readName('example.org.') as Name
  let result: string | undefined
  void sendNotify(to, { apex, key: undefined, from: undefined, now: Date.now }).then((failure) => {
    result = failure
  })
  while (result === undefined) {
    jest.advanceTimersByTime(1000)
    await setImmediate()
  }
  expect(result).toMatch(/EACCES/)
})
