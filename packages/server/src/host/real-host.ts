import { promisify } from 'node:util'
import { brotliCompress, constants, gunzip, gzip } from 'node:zlib'
import { receiveZone, sendNotify } from '@windrose/answering'
import type { Compression, Host } from '@windrose/core'
import { realDnsClient } from '@windrose/dns-client'
import { visitRedis } from '@windrose/store'
import type { Machine } from '@windrose/system'
import { openStore } from './open-store.ts'
import { startProberThread } from './prober/prober-thread.ts'
import { THIS_PROCESS } from './process/process-identity.ts'
import { checkReceiver } from './receivers/receiver-files.ts'
import { sendHeartbeat, sendNotification } from './receivers/send-notification.ts'

/** The machine that this process runs on. The threads that compile and answer depend on how the process was started. */
export function realHost(machine: Machine, threads: Pick<Host, 'compiler' | 'whatIf' | 'startAnswering'>): Host {
  return {
    ...machine,
    process: THIS_PROCESS,
    openStores: ({ stores, namespace }, name) =>
      stores.map((access) => openStore(machine, access, { namespace, name })),
    visitStore: (access, visitor) => visitRedis(machine, access, visitor),
    dns: realDnsClient,
    receiveZone,
    sendNotify,
    startProber: startProberThread,
    compression: realCompression,
    sendHeartbeat: (target) => sendHeartbeat(target, machine.disk),
    sendNotification: (target, notification, signal) => sendNotification(target, notification, machine.disk, signal),
    checkReceiver: (target) => checkReceiver(target, machine.disk),
    ...threads,
  }
}

/** Gzip and Brotli of Node.js, which run outside the main thread. */
export const realCompression: Compression = {
  gzip: (content, options) => promisify(gzip)(content, options ?? {}),
  // The highest quality takes eight times as long.
  brotli: (content) => promisify(brotliCompress)(content, { params: { [constants.BROTLI_PARAM_QUALITY]: 9 } }),
  gunzip: (gzipped, maxOutputLength) => promisify(gunzip)(gzipped, { maxOutputLength }),
}
