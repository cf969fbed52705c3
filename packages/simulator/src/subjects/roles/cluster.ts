import type { World } from '../../world/world.ts'

/** One machine of a cluster with roles. */
export interface ClusterMachine {
  readonly address: string
  readonly site: string
}

/** The truth about a service of which one machine is active, and the others are passive. It is steered under its own name. */
export class Cluster {
  readonly name: string
  readonly machines: readonly ClusterMachine[]
  /** All servers have seen a new role after this time. */
  readonly noticeMs: number
  /** Undefined while all are passive. */
  active: ClusterMachine | undefined
  /** When the roles last changed, on the timeline. */
  changedAt = 0
  /** Until when an operator, or the death or the rise of a machine, may keep the status from being calm. */
  busyUntil = 0
  /** Whether anything has happened that may page, and whether that has left clients without an active machine. */
  harm: 'none' | 'idle' | 'outage' = 'none'

  constructor(name: string, machines: readonly ClusterMachine[], noticeMs: number) {
    this.name = name
    this.machines = machines
    this.noticeMs = noticeMs
  }

  /** Makes all other machines passive. */
  elect({ network: { origins }, timeline }: World, active: ClusterMachine | undefined): void {
    this.active = active
    this.changedAt = timeline.now
    for (const machine of this.machines) {
      if (machine === active) origins.passive.delete(machine.address)
      else origins.passive.add(machine.address)
    }
  }

  /** The machine that is so many places behind the active one. */
  passiveAt(places: number): ClusterMachine {
    const { machines } = this
    return machines[(machines.indexOf(this.active!) + 1 + (places % (machines.length - 1))) % machines.length]!
  }

  idOf({ site, address }: ClusterMachine): string {
    return `${this.name}/${site}/${address}`
  }
}
