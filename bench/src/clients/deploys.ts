import { execFile } from 'node:child_process'
import { once } from 'node:events'
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { join } from 'node:path'
import { text } from 'node:stream/consumers'
import { setTimeout as pause } from 'node:timers/promises'
import { promisify } from 'node:util'
import type { RunningPeer } from '../peers/peer.ts'
import { COMMAND } from '../peers/windrose.ts'
import { type Deploy, INSTALL_S } from './scenes.ts'
import type { Site } from './site.ts'

const HOW_TO = new URL('../../../docs/how-to/deploy-without-errors.md', import.meta.url)

/** Runs a verb at a server. Rejects with its output if it fails. */
export async function runVerb(server: RunningPeer, args: readonly string[], path = ''): Promise<void> {
  const env = {
    PATH: `${path}${process.env['PATH']}`,
    WINDROSE_API: `http://127.0.0.1:${server.target.port + 1}`,
    WINDROSE_TOKEN_FILE: join(server.folder, 'state/token'),
  }
  await promisify(execFile)(process.execPath, [COMMAND, ...args], { env })
}

/** Deploys the pool `fra` of a service with the script of the how-to. Its `ssh` and `rsync` are stand-ins, which act on `site`. */
export async function deploy(server: RunningPeer, service: string, site: Site, how: Deploy): Promise<void> {
  const act = async (command: string): Promise<void> => {
    if (command.endsWith('reload nginx')) return site.reloadProxy()
    if (command.endsWith('stop shop')) return site.stopApplication()
    if (command.endsWith('start shop')) return site.start()
    if (!command.startsWith('rsync ')) throw new Error(`the benchmark has no stand-in for: ${command}`)
    if (how.stopsProxy) await site.stopProxy()
    await pause(1000 * INSTALL_S)
  }
  const machine = createServer((request, response) =>
    text(request)
      .then(act)
      .then(
        () => response.end(),
        (error: Error) => response.writeHead(500).end(error.message),
      ),
  )
  await once(machine.listen(0, '127.0.0.1'), 'listening')
  const folder = join(server.folder, `deploy-${service}`)
  const { port } = machine.address() as AddressInfo
  mkdirSync(folder)
  for (const name of ['ssh', 'rsync']) {
    const standIn = `#!/bin/sh\nexec curl -sS --fail-with-body --data "${name} $*" http://127.0.0.1:${port} >&2\n`
    writeFileSync(join(folder, name), standIn, { mode: 0o755 })
  }
  const script = /^```sh file=deploy\.sh\n(.*?)^```/ms.exec(readFileSync(HOW_TO, 'utf8'))![1]!
  writeFileSync(join(folder, 'deploy.sh'), how.reloads ? script : script.replace(/^.*\b(reload|sleep)\b.*\n/gm, ''))
  const linger = how.lingers ? [] : ['--linger', '0s']
  try {
    const command = ['sh', join(folder, 'deploy.sh'), 'fra']
    await runVerb(server, ['drain', `${service}/fra`, '--reason', 'release', ...linger, '--', ...command], `${folder}:`)
  } finally {
    machine.close()
  }
}
