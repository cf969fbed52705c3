// @ts-check
import { createSocket } from 'node:dgram'
import { setTimeout as sleep } from 'node:timers/promises'
import { claim } from '../verify/outcome.mjs'
import { ADDRESS, until } from './guest.mjs'

/**
 * Sends ten queries a second, each once. An answer may come late, because the guest is slow.
 * @param {() => Promise<void>} action
 */
export async function underQueries(action) {
  // This is all of a query for the A records of www.gslb.example, except its id.
  const query = Buffer.from('\0\0\0\x01\0\0\0\0\0\0\x03www\x04gslb\x07example\0\0\x01\0\x01', 'latin1')
  const socket = createSocket('udp4')
  /** @type {Set<number>} */
  const waiting = new Set()
  let sent = 0
  socket.on('message', (response) => {
    const rcode = response.readUInt16BE(2) & 15
    const answers = response.readUInt16BE(6)
    if (rcode === 0 && answers > 0) waiting.delete(response.readUInt16BE(0))
  })
  const send = () => {
    waiting.add(++sent)
    socket.send([Buffer.of(sent >> 8, sent & 255), query], 53, ADDRESS.guest)
  }
  await until('the earlier server answers', async () => {
    waiting.clear()
    send()
    await sleep(1000)
    return waiting.size === 0
  })
  const timer = setInterval(send, 100)
  await action().finally(() => clearInterval(timer))
  for (let seconds = 0; seconds < 30 && waiting.size > 0; seconds++) await sleep(1000)
  claim(`the upgrades lose none of ${sent} queries`, waiting.size === 0, `${waiting.size} are lost`)
}
