import type { Server } from '@windrose/core'
import { type Name, readName } from '@windrose/dns'
import { type CompiledCopy, isCopyOutdated } from '@windrose/snapshot'
import { sourceAddress } from './source-address.ts'

/** Notifies secondaries of changed zones. */
export function feedSecondaries({ host, served, answering, log }: Server): void {
  const { clock } = host
  const notified = new Map<string, number>()

  function notify(): void {
    if (answering.current === undefined) return
    for (const copy of served.current.compiled.copies) {
      if (!served.current.snapshot.copies?.includes(copy)) continue
      // A copy that is being made again is not worth a transfer.
      if (notified.get(copy.apex) === copy.serial || isCopyOutdated(copy, served.runTimeRecords)) continue
      notified.set(copy.apex, copy.serial)
      for (const address of copy.notify) void notifyOne(copy, address)
    }
  }

  async function notifyOne({ apex, serial, key }: CompiledCopy, to: CompiledCopy['notify'][number]): Promise<void> {
    const from = sourceAddress(served.current.compiled.configuration.listen, to)
    const failure = await host.sendNotify(to, { apex: readName(apex) as Name, key, from, now: clock.wallMs })
    const zone = { zone: apex, secondary: to.address, serial }
    const subject = `secondary ${to.address} port ${to.port}`
    if (failure === undefined)
      log.info({ event: 'secondary_notified', ...zone }, `${subject} notified: ${apex} has serial ${serial}`)
    else {
      const message = `${subject} not notified of ${apex}: ${failure}; it will poll after the SOA refresh interval`
      log.warn({ event: 'secondary_not_notified', ...zone }, message)
    }
  }

  served.followFiles(notify)
  answering.follow(notify)
  let offered = served.current.snapshot.copies?.length ?? 0
  // A copy is withheld until the server has heard its fleet, and while it lacks the zone's keys.
  served.follow(() => {
    const before = offered
    offered = served.current.snapshot.copies?.length ?? 0
    if (offered > before) notify()
  })
}
