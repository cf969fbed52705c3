import type { HistoryStep } from '../../history.ts'
import { siteOf, somebodyAt } from '../../layout.ts'
import { call } from '../../world/user.ts'

/** Returns the step in which all servers and agents stop in good order, and start again. */
export function restartAllStep(atMs: number): HistoryStep {
  return {
    atMs,
    text: 'all servers and agents restart',
    run: async (world) => {
      const running = world.machines.filter(({ member }) => !world.isOff(member))
      for (const machine of running) machine.stop()
      await world.timeline.sleep(STOP_MS)
      for (const machine of running) if (!world.isOff(machine.member)) machine.start()
    },
  }
}

const STOP_MS = 1000

/** Returns a step in which a server gets kill -9, and a supervisor starts it again at once. */
export function crashStep(name: string, atMs: number): HistoryStep {
  return {
    atMs,
    text: `${name} is killed, and starts again at once`,
    run: (world) => world.isOff(world.server(name).member) || world.server(name).start(),
  }
}

/** Returns a step in which a machine adds itself to `leased`, and renews that while it lives, at each server in turn. */
export function registerStep(address: string, atMs: number): HistoryStep {
  return {
    atMs,
    text: `${address} registers for ${LEASE}, and renews that while it lives`,
    run: async (world) => {
      const { layout, network, servers, timeline } = world
      const site = siteOf(layout, address)
      const request = {
        method: 'PUT',
        path: `services/leased/pools/${site}/endpoints/${address}`,
        body: { for: LEASE },
      } as const
      for (let turn = 0; ; turn++) {
        const isDead = network.has('dead', site) || network.has('sick', address)
        if (!isDead) void call(world, servers[turn % servers.length]!, request, somebodyAt(site))
        await timeline.sleep(RENEW_MS)
      }
    },
  }
}

const LEASE = '25s'
const RENEW_MS = 6000
