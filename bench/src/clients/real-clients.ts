import { execFileSync } from 'node:child_process'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { WITH_SBIN } from '../network/own-network.ts'
import type { Suite } from '../suites/bench.ts'
import type { Played } from './outcome.ts'
import { playScenes } from './play-scenes.ts'
import { formatVersions } from './programs.ts'
import { reportScenes } from './report-scenes.ts'
import { SCENES } from './scenes.ts'

/** What browsers and HTTP libraries lose in outages and deploys, without and with the recipes for proxies. */
export const realClients: Suite = async ({ folder, say }) => {
  const run = (script: string, ...args: string[]): unknown =>
    execFileSync('sh', ['-ec', script, 'sh', ...args], { env: WITH_SBIN })
  writeFileSync(join(folder, 'resolv.conf'), 'nameserver 127.0.0.1\n')
  // The benchmark has a network and mounts of its own. Browsers use their own resolver only if the machine seems to have a network.
  run(
    `mount --bind "$1" /etc/resolv.conf
     ip link add clients0 type veth peer name clients1; ip address add 10.9.0.2/24 dev clients0
     ip link set clients0 up; ip link set clients1 up`,
    join(folder, 'resolv.conf'),
  )
  try {
    const played: Played[] = []
    for (const hasHttp2 of [true, false]) {
      // Two cores cannot carry all scenes at once.
      for (const hasRecipe of [false, true]) {
        say(`the scenes ${hasRecipe ? 'with' : 'without'} a recipe, over HTTP/${hasHttp2 ? 2 : 1.1}: about 5 minutes`)
        const scenes = SCENES.filter(({ recipe }) => (recipe !== undefined) === hasRecipe)
        played.push(await playScenes(join(folder, `clients-${played.length}`), scenes, hasHttp2))
      }
    }
    return reportScenes(played, formatVersions())
  } finally {
    run('ip link delete clients0; umount /etc/resolv.conf')
  }
}
