import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { isDeepStrictEqual } from 'node:util'
import { formatAddress, readAddress } from '@windrose/ip'
import { describeFileError, readText, replaceFileSync } from '@windrose/system'
import { CommandFailure } from '@windrose/terminal'
import type { NewAddresses } from './edits/replace-addresses.ts'

/** In the folder of a machine. */
const PROGRESS_FILE = 'sync.json'
const PHASES = ['founding', 'joining', 'leaving', 'lost', 'retired'] as const

/** What `fleet sync` needs to know of a machine, and cannot see on it. */
export interface SyncProgress {
  /** `founding` lasts until the parent's records are printed. Undefined for a full member. */
  readonly phase: (typeof PHASES)[number] | undefined
  /** For a server that leaves: when no resolver asks it any more, in milliseconds since 1970. */
  readonly forgottenAt: number | undefined
  /** The digest that each file of the folder had at the last sync, by its path below /etc. */
  readonly agreed: Readonly<Record<string, string>>
  /** The same for edited files that were sent since, and may have arrived. */
  readonly sent: Readonly<Record<string, string>>
  /** The digest that each copy of a file of shared/ or gslb/ had when it was made, by the path of that file in the folder. */
  readonly derived: Readonly<Record<string, string>>
  /** Until the first sync: the digests of the copies that have been replaced. `setup` may have installed any of them. */
  readonly earlier: readonly string[]
  /** The ids of the shared receivers, as windrose.yaml last got them. */
  readonly receivers: readonly string[]
  /** From `fleet move` until no machine and no zone has the former addresses. `AddressChange` explains the fields. */
  readonly moving:
    | { readonly outer: NewAddresses; readonly inner: NewAddresses; readonly isPublished?: boolean }
    | undefined
  /** The addresses that it once had. The files of ssh may still name them, and the server may still listen on them. */
  readonly former: NewAddresses
}

/** Reads what `fleet sync` has recorded of a machine. Throws a CommandFailure. */
export function readProgress(folder: string): SyncProgress {
  const file = join(folder, PROGRESS_FILE)
  try {
    const {
      phase,
      forgottenAt,
      agreed = {},
      sent = {},
      derived = {},
      earlier = [],
      receivers = [],
      moving,
      former = {},
    } = JSON.parse(existsSync(file) ? readText(file) : '{}')
    if (![undefined, ...PHASES].includes(phase)) throw new Error('unknown phase')
    return {
      phase,
      forgottenAt: Number.isNaN(new Date(forgottenAt ?? '').getTime()) ? undefined : new Date(forgottenAt).getTime(),
      sent: Object.fromEntries(Object.entries<string>(sent)),
      agreed: Object.fromEntries(Object.entries<string>(agreed)),
      derived: Object.fromEntries(
        Object.entries<string>(derived).filter(([name]) => /^(?!.*\.\.[/\\])\w+\/./.test(name)),
      ),
      earlier: [...earlier],
      receivers: [...receivers],
      moving: moving && {
        outer: readPairs(moving.outer),
        inner: readPairs(moving.inner),
        isPublished: moving.isPublished === true,
      },
      former: readPairs(former),
    }
  } catch (error) {
    throw new CommandFailure(`cannot read ${file} (${describeFileError(error)}): restore it, or delete it`)
  }
}

/** They become options of ssh, and parts of files. */
function readPairs(pairs: object): NewAddresses {
  for (const text of Object.entries(pairs).flat()) {
    const address = readAddress(String(text))
    if (address === undefined || formatAddress(address) !== text) throw new Error('invalid address')
  }
  return { ...pairs }
}

/** Replaces these fields. Throws a CommandFailure. */
export function writeProgress(folder: string, fields: Partial<SyncProgress>): void {
  const file = join(folder, PROGRESS_FILE)
  const before = readProgress(folder)
  const after = { ...before, ...fields }
  try {
    if (!isDeepStrictEqual(before, after)) replaceFileSync(file, `${JSON.stringify(after, null, 2)}\n`, { mode: 0o600 })
  } catch (error) {
    throw new CommandFailure(`cannot write ${file}: ${describeFileError(error)}`)
  }
}
