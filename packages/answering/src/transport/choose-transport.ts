import { loadLibc } from '@windrose/system'
import { dgramTransport } from './dgram/dgram-transport.ts'
import { mmsgTransport } from './mmsg/mmsg-transport.ts'
import { selfTest } from './mmsg/self-test.ts'
import type { Transport } from './transport.ts'

/** The value of `--transport`. */
export type TransportChoice = 'auto' | 'mmsg' | 'dgram'

/**
 * Chooses the batched transport if a test datagram gets through it, otherwise node:dgram. Throws if `mmsg` was requested
 * explicitly and does not work.
 */
export async function chooseTransport(choice: TransportChoice): Promise<Transport> {
  if (choice === 'dgram') return dgramTransport('set by --transport')
  const libc = await loadLibc()
  const problem = 'problem' in libc ? libc.problem : selfTest(libc)
  if (problem === undefined && !('problem' in libc)) {
    return mmsgTransport(libc, choice === 'mmsg' ? 'set by --transport' : 'self-test passed')
  }
  if (choice === 'mmsg') throw new Error(`batched UDP (--transport mmsg) does not work here: ${problem}`)
  return dgramTransport(problem ?? 'batched UDP does not work here')
}
