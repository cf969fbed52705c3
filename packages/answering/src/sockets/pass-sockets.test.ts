import { loadLibc } from '@windrose/system'
import * as linux from './linux.ts'
import { receiveWithSockets } from './pass-sockets.ts'

test('a signal does not end the wait for sockets', async () => {
  const libc = await loadLibc()
  if ('problem' in libc) throw new Error(libc.problem)
  const results = [-1, -1, 1]
  const interrupted = { ...libc, recvmsg: () => results.shift()!, errno: () => linux.EINTR }
  expect(receiveWithSockets(interrupted, 0, 1)?.text).toHaveLength(1)
  expect(receiveWithSockets({ ...interrupted, recvmsg: () => 0 }, 0, 1)).toBeUndefined()
})
