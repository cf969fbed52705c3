import type { KeyObject } from 'node:crypto'
import { signWithKey } from '@windrose/dnssec'
import type { Sign } from '@windrose/nameserver'

/** Signs on the answering thread itself: waiting for another thread would take longer than signing. */
export const sign: Sign = (handle, data, algorithm) => signWithKey(handle as KeyObject, data, algorithm)
