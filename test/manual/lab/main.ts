/** Keeps a lab open for an hour, or until a signal, to try commands by hand or from a script. */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { writeFileSync } from 'node:fs'
import { delimiter, join } from 'node:path'
import { setTimeout as pause } from 'node:timers/promises'
import { parseArgs } from 'node:util'
import { offerCommand } from '../../company/command.ts'
import { Company } from '../../company/company.ts'
import { Lab } from './lab.ts'

const USAGE = `usage: npm run lab -- [--empty | --company] [--run SCRIPT]
  --empty       start no fleet
  --company     start examples/company in place of the fleet of the manual
  --run SCRIPT  run this shell text with the lab's commands on its PATH, and end with its exit code`

function readOptions(): { empty?: boolean; company?: boolean; run?: string } {
  const flag = { type: 'boolean' } as const
  const text = { type: 'string' } as const
  try {
    const { values } = parseArgs({ options: { empty: flag, company: flag, run: text, help: flag } })
    if (values.company && values.empty) throw new Error('--empty cannot be used with --company')
    if (!values.help) return values
    console.log(USAGE)
    process.exit(0)
  } catch (error) {
    console.error(`${(error as Error).message}\n${USAGE}`)
    process.exit(2)
  }
}

/** Writes a command for each machine, which runs its arguments there. */
async function offerMachines({ machines, folder }: Lab): Promise<void> {
  for (const [name, machine] of machines) {
    await machine.run('export -p > /run/lab/variables')
    const enter = `exec env -i nsenter --target=${machine.pid} -n -m -u -p bash -c '. /run/lab/variables; cd; eval "\${1:-bash}"' - "$*"`
    writeFileSync(join(folder, name), `#!/bin/sh\n${enter}\n`, { mode: 0o755 })
    console.log(`${join(folder, name)} [COMMAND]`)
  }
}

async function runScript(script: string, { folder }: Lab, interrupted: Promise<unknown>): Promise<number> {
  const env = { ...process.env, PATH: `${folder}${delimiter}${process.env['PATH']}` }
  const shell = spawn('bash', ['-ec', script], { env, stdio: 'inherit' })
  void interrupted.then(() => shell.kill())
  const [code] = await once(shell, 'exit')
  return code ?? 1
}

const options = readOptions()
const lab = new Lab({ warmUp: true })
const company = options.company ? new Company(lab) : undefined
let endCommand: (() => void) | undefined
try {
  if (company === undefined) {
    await lab.boot()
    if (!options.empty) await lab.startFleet()
  } else {
    await company.start()
    endCommand = await offerCommand(company, join(lab.folder, 'company'))
    console.log(`${join(lab.folder, 'company')} --help`)
  }
  await offerMachines(lab)
  const interrupted = Promise.race([once(process, 'SIGINT'), once(process, 'SIGTERM')])
  console.log(`to end it: kill ${process.pid}`)
  if (options.run === undefined) await Promise.race([interrupted, pause(3_600_000, 0, { ref: false })])
  else process.exitCode = await runScript(options.run, lab, interrupted)
} finally {
  endCommand?.()
  await company?.close()
  await lab.close()
}
