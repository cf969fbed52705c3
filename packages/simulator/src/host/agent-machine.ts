import { join } from 'node:path'
import { followKeys } from '@windrose/core'
import { type SavedAgent, startAgent } from '@windrose/server'
import { guardDisk, StateFile } from '@windrose/system'
import { CONTROL_SERVER } from '../layout.ts'
import { openDisk } from './disk.ts'
import { SimulatedMachine, STATE_DIR } from './machine.ts'
import { startSimulatedProber } from './prober.ts'
import type { SimulatedProcess } from './process.ts'

/** Runs a real agent. */
export class AgentMachine extends SimulatedMachine {
  protected boot(process: SimulatedProcess): void {
    const { name, site: vantage } = this.member
    const { clock, chance } = process
    const disk = guardDisk(openDisk(this.files, process), process.clock)
    const log = this.world.logOf(process)
    const state = new StateFile(disk, join(STATE_DIR, 'agent.json'))
    const folder = this.world.folderOf(this.member)
    const keyFiles = { signingKeyFile: join(folder, 'fleet.key'), keysFile: join(folder, 'fleet.yaml') }
    const agent = startAgent({
      host: { clock, process: this.identify(process) },
      self: { vantage, name },
      namespace: 'default',
      stores: this.connect(process),
      keys: followKeys({ clock, chance, disk }, this.world.layout.isSigned ? keyFiles : {}, log),
      control: [CONTROL_SERVER],
      startProber: (memory, onStateChange) => startSimulatedProber(process, { name, memory, onStateChange }),
      saved: (state.load(log) ?? {}) as SavedAgent,
      save: (content) => state.save(content).catch(() => undefined),
      log,
    })
    agent.run()
    this.shutDown = agent.stop
  }
}
