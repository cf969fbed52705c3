import type { KeyObject } from 'node:crypto'
import { fstatSync } from 'node:fs'
import { Readable } from 'node:stream'
import { pipeline } from 'node:stream/promises'
import { signWithKey } from '@windrose/config'
import { readSavedEndpoints, readSavedRevision } from '@windrose/server'
import { exportZone } from '@windrose/snapshot'
import { realDisk, realMachine } from '@windrose/system'
import { endProgress, reportProblems, surroundings } from '@windrose/terminal'
import type { InputOf } from '../verbs/define-verb.ts'
import type { ZONE_EXPORT } from '../verbs/manage.ts'
import { fromConfiguration } from '../what-if/from-configuration.ts'

/** `windrose zone export ZONE`: writes as fast as the output is read. */
export async function printZone({ config: file, zone }: InputOf<typeof ZONE_EXPORT>): Promise<void> {
  await fromConfiguration(async () => {
    const lines = exportZone(
      realMachine,
      file,
      zone,
      (handle, data, algorithm) => signWithKey(handle as KeyObject, data, algorithm),
      reportProblems,
      (stateDir) => readSavedEndpoints(realMachine, stateDir, { info: warn, warn, error: warn }),
      (stateDir) => {
        const saved = readSavedRevision(realDisk, stateDir)
        if (saved !== undefined && 'problem' in saved)
          throw new Error(`cannot read the applied revision: ${saved.problem}`)
        return saved
      },
    )
    // The zone itself may go to the terminal.
    if (!fstatSync(1).isFile()) endProgress()
    await pipeline(Readable.from(lines), surroundings().stdout, { end: false }).catch(
      (error: NodeJS.ErrnoException) => {
        // The reader has closed the pipe, as `head` does.
        if (error.code !== 'EPIPE') throw error
      },
    )
  })
}

function warn(_fields: object, message: string): void {
  surroundings().stderr.write(`warning: ${message}\n`)
}
