/** Keeps a lab open for an hour, or until a signal, to try commands by hand. With `--empty` it starts no fleet. */
import { once } from 'node:events'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as pause } from 'node:timers/promises'
import { Lab } from './lab.ts'

const lab = new Lab()
try {
  await lab.boot()
  if (!process.argv.includes('--empty')) await lab.startFleet()
  for (const [name, machine] of lab.machines) {
    await machine.run('export -p > /run/lab/variables')
    const enter = `exec env -i nsenter --target=${machine.pid} -n -m -u -p bash -c '. /run/lab/variables; cd; eval "\${1:-bash}"' - "$*"`
    writeFileSync(join(lab.folder, name), `#!/bin/sh\n${enter}\n`, { mode: 0o755 })
    console.log(`${join(lab.folder, name)} [COMMAND]`)
  }
  console.log(`to end it: kill ${process.pid}`)
  await Promise.race([once(process, 'SIGINT'), once(process, 'SIGTERM'), pause(3_600_000, 0, { ref: false })])
} finally {
  await lab.close()
}
