import { editHashOf } from '@windrose/config'
import type { Server } from '@windrose/core'
import { THIS_SERVER } from '@windrose/fleet'
import * as z from 'zod'
import { headIdOf, headRollout, type RolloutLedger, runningRollout } from './ledger.ts'

/**
 * Reports a configuration file that was changed while a revision overrules it. A reload refuses such a file, but Helm and other
 * tools restart the server instead. Most files differ from the revision anyway, so the server remembers the hash that its file had
 * at the platform's last rollout, and compares with that.
 */
export function watchOverruledFile(server: Server, rollouts: { readonly ledger: RolloutLedger }): void {
  const { host, served, loader, lifecycle, fleet, log } = server
  const { start, configuration } = served.configured
  if (!configuration.takesRevisions) return
  const file = server.stateFile('overruled.json')
  const lastRollout = (): string | undefined => headIdOf(headRollout(rollouts.ledger), undefined)
  const hashAtStart = start?.ownRevision ?? editHashOf(configuration)
  const saved = start && SAVED.safeParse(file.load(log)).data?.hash
  let known = saved ?? hashAtStart
  let rollout = lastRollout()
  let isOverruled = false
  let isLooking = false

  const save = async (): Promise<void> => {
    // A state directory that cannot be written is a problem of its own.
    if (lifecycle.ownsState.current) await file.save(() => ({ hash: known })).catch(() => undefined)
  }
  const compareFile = async (isRolledOut: boolean): Promise<void> => {
    isLooking = true
    const own = await loader.reloader.readOwnFile().finally(() => {
      isLooking = false
    })
    if (own === undefined) return
    isOverruled = !isRolledOut && !own.isServed && own.hash !== known
    if (!isOverruled) known = own.hash
    await save()
  }

  lifecycle.onRunning(() => {
    void (known === hashAtStart ? save() : compareFile(false))
    host.clock.every(POLL_MS, async () => {
      if (isLooking || rollout === lastRollout() || runningRollout(rollouts.ledger) !== undefined) return
      rollout = lastRollout()
      await compareFile(true)
    })
  })
  loader.reloader.follow(({ trigger }) => isOverruled && trigger !== 'apply' && void compareFile(false))
  fleet.problems.watch('file_overruled', () => {
    if (!isOverruled || loader.reloader.applied === undefined) return []
    const message = `${configuration.file} of ${server.id} has changed, but the applied revision overrules it: apply the file, or set "revisions: off"`
    return [{ subject: '', about: THIS_SERVER, message }]
  })
}

const SAVED = z.object({ hash: z.string() })
const POLL_MS = 1000
