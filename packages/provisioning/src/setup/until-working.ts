import type { StatusBody } from '@windrose/api'
import { visitRedis } from '@windrose/store'
import { realMachine, withoutPassword } from '@windrose/system'
import { CommandFailure, ExitCode, pause, readTextFile } from '@windrose/terminal'
import { STORE_PORT } from '../folder/addresses.ts'
import { optionValues, readAgentFile } from '../folder/agent-file.ts'
import { withPort } from '../folder/read-answers.ts'

/** How a machine is doing. */
export interface MachineCondition {
  /** Empty if it works. */
  readonly waitsFor: readonly string[]
  readonly stores: readonly { readonly store: string; readonly up: boolean; readonly reason: string }[]
}

/** How long a machine may take to work after a change. */
export const WAIT_MS = 60_000

/**
 * Waits until a machine works, and has one of its stores. The machines of the other stores may not be set up yet. Throws a
 * CommandFailure with the reasons.
 */
export async function untilWorking(
  name: string,
  check: () => Promise<MachineCondition>,
  waitMs = WAIT_MS,
): Promise<MachineCondition> {
  const deadline = performance.now() + waitMs
  for (;;) {
    const condition = await check()
    const { waitsFor, stores } = condition
    const isAlone = stores.length > 0 && !stores.some(({ up }) => up)
    if (waitsFor.length === 0 && !isAlone) return condition
    if (performance.now() >= deadline) {
      const reasons = [...new Set([...waitsFor, ...listLost(stores)])].map((reason) => `\n  ${reason}`).join('')
      const advice =
        isAlone && waitsFor.length === 0
          ? 'Set up a machine with a store first, and open its port'
          : 'Correct the cause'
      throw new CommandFailure(
        `${name} is installed, but does not work after ${waitMs / 1000} s:${reasons}\n${advice}. Then run this again.`,
        ExitCode.unreachable,
      )
    }
    await pause(500)
  }
}

/** Describes each store that a machine cannot use. */
export function listLost(stores: MachineCondition['stores']): string[] {
  return stores.flatMap(({ store, up, reason }) => (up ? [] : `cannot use the store ${store}: ${reason}`))
}

/** Asks the server on this machine. Rejects with a CommandFailure. */
export type AskStatus = () => Promise<StatusBody>

/** Others reach the machine's store, if it has one, at `storeAddresses`. */
export async function checkServerCondition(
  askStatus: AskStatus,
  storeAddresses: readonly string[],
): Promise<MachineCondition> {
  try {
    const { waitingFor, problems, servers, stores } = await askStatus()
    // The first server of a new fleet answers, but is ready only when it has read the stores of the others.
    const isFirst = servers.length === 1 && stores.some(({ up }) => !up)
    const unheard = isFirst ? problems.find(({ kind }) => kind === 'fleet_not_heard') : undefined
    const own = stores.filter(({ store }) =>
      storeAddresses.some((address) => store.endsWith(`//${withPort(address, STORE_PORT)}`)),
    )
    const waitsFor = [
      ...waitingFor.filter((text) => unheard === undefined || !text.endsWith(unheard.message)),
      ...problems.flatMap(({ kind, message }) => (kind === 'address_missing' ? message : [])),
      ...listLost(own),
    ]
    return { waitsFor, stores }
  } catch (error) {
    if (error instanceof CommandFailure) return { waitsFor: [error.message], stores: [] }
    throw error
  }
}

/** An agent has no API, so this logs in to its stores as the agent does. */
export async function checkAgentCondition(file: string): Promise<MachineCondition> {
  const { options, variables } = readAgentFile(readTextFile(file))
  const last = (name: string): string | undefined => optionValues(options, name).at(-1)
  const login = {
    username: last('username'),
    passwordFile: last('password-file'),
    sentinelUsername: last('sentinel-username'),
    sentinelPasswordFile: last('sentinel-password-file'),
    caFile: last('ca-file'),
    certFile: last('cert-file'),
    keyFile: last('key-file'),
    serverName: last('server-name'),
  }
  const tryStore = async (url: string): Promise<MachineCondition['stores'][number]> => {
    let stop: (() => void) | undefined
    const reason = await new Promise<string | undefined>((resolve) => {
      const visitor = { name: 'setup', job: async () => resolve(undefined), onFailure: resolve }
      stop = visitRedis(realMachine, { url, ...login }, visitor)
    })
    stop?.()
    return { store: withoutPassword(url), up: reason === undefined, reason: reason ?? '' }
  }
  const named = optionValues(options, 'store')
  const variable = variables.findLast((line) => line.startsWith('WINDROSE_STORE=')) ?? ''
  const urls = named.length > 0 ? named : (variable.match(/redis[\w+]*:[^\s"']+/g) ?? [])
  return { waitsFor: urls.length > 0 ? [] : [`${file} names no store`], stores: await Promise.all(urls.map(tryStore)) }
}
