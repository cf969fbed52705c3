import { spawn } from 'node:child_process'
import { Resolver } from 'node:dns/promises'
import { cpSync, mkdtempSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { ROOT } from '../../run.mjs'

/** Whether a server gives the right answer within `limitMs` of its start. `command` runs windrose, with its native code. */
export async function answersRight([program, ...words], room, limitMs = 60_000) {
  const folder = mkdtempSync(join(room, 'serve-'))
  const example = readFileSync(join(ROOT, 'deploy/debian/windrose.yaml'), 'utf8')
  cpSync(join(ROOT, 'deploy/debian/gslb.example.zone'), join(folder, 'gslb.example.zone'))
  writeFileSync(
    join(folder, 'windrose.yaml'),
    `${example.replace(/^state_dir: .*$/m, 'state_dir: state')}control: { listen: 127.0.0.1:18053 }\n`,
  )
  const began = performance.now()
  const args = ['-c', join(folder, 'windrose.yaml'), '--listen', '127.0.0.1:15353', '--transport', 'mmsg']
  const server = spawn(program, [...words, 'serve', ...args], { stdio: 'ignore' })
  const ended = new Promise((resolve) => server.once('exit', resolve))
  try {
    while (server.exitCode === null && performance.now() - began < limitMs) {
      const resolver = new Resolver({ timeout: 200, tries: 1 })
      resolver.setServers(['127.0.0.1:15353'])
      const addresses = await resolver.resolve4('www.gslb.example').catch(() => [])
      if (addresses.join() === '192.0.2.10') return true
      await new Promise((resolve) => setTimeout(resolve, 5))
    }
    return false
  } finally {
    server.kill()
    await ended
  }
}
