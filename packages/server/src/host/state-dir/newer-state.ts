import { findNewerState } from '@windrose/migrations'
import { StartRefused } from '@windrose/snapshot'
import type { Disk, Log } from '@windrose/system'

/** Why a start would refuse this state directory; undefined if it would not, or if this user cannot read the directory. */
export async function findStateRefusal(disk: Disk, stateDir: string): Promise<string | undefined> {
  return (await findNewerState(disk, stateDir)).refusal
}

/** Throws a StartRefused if this program would lose state that a newer one has written. */
export async function refuseNewerState(disk: Disk, stateDir: string, log: Pick<Log, 'warn'>): Promise<void> {
  const { refusal, warning } = await findNewerState(disk, stateDir)
  if (refusal !== undefined) throw new StartRefused(refusal)
  if (warning !== undefined) log.warn({ event: 'state_newer' }, warning)
}
