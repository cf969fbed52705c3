import { constants } from 'node:os'
import type { Libc } from '@windrose/system'
import { explainXdp } from '../attachment.ts'
import { NetworkReader } from './network-reader.ts'

test('a sandbox that refuses netlink sockets is named as the reason', () => {
  const libc = { socket: () => -1, errno: () => constants.errno.EAFNOSUPPORT } as unknown as Libc
  expect(explainXdp(new NetworkReader(libc, []).read())).toBe(
    'the sandbox must allow AF_NETLINK (opening a netlink socket: EAFNOSUPPORT)',
  )
})
