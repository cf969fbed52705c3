import { setTimeout as pause } from 'node:timers/promises'
import { PARENT_ZONE } from './internet.ts'

/** Asks each server that the parent zone names, until the function that it returns is called. That lists the lost queries. */
export function keepAsking(lab) {
  const lost = []
  const client = lab.on('client')
  const delegated = () =>
    lab
      .on('internet')
      .read(PARENT_ZONE)
      .match(/(?<=^ns\d\.gslb\S+ 300 IN A ).*/gm) ?? []
  let isOver = false
  const asking = (async () => {
    for (; !isOver; await pause(100)) {
      for (const address of delegated()) {
        const { output } = await client.shell(`dig @${address} +short +tries=1 +time=20 www.gslb.example.com`)
        if (!/^[\d.]+\s*$/.test(output) && delegated().includes(address)) lost.push(`${address}: ${output}`)
      }
    }
  })()
  return async () => {
    isOver = true
    await asking
    return lost
  }
}
