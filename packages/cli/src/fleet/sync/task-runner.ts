import { printBuild } from '@windrose/api'
import { CommandFailure } from '../../exit-code.ts'
import { withPort } from '../../init/read-answers.ts'
import { readMachineFolder, Unit } from '../../setup/machine-folder.ts'
import { type FolderMember, isServer } from '../read-folder.ts'
import type { Task } from '../steps/step.ts'
import { installPackage } from './debian-package.ts'
import { noteSending } from './edited-files.ts'
import { pathOf, readStatus } from './look.ts'
import {
  RESTART_STORE,
  replaceFiles,
  restartCommand,
  setUpMachine,
  startCommand,
  tellMachine,
} from './machine-actions.ts'
import type { Plan } from './plan.ts'
import { publishMoves } from './revision.ts'
import { quote } from './ssh.ts'
import type { SeenMachine } from './survey.ts'
import { loadFiles } from './transfer.ts'
import { listFaults, STEADY_MS, untilBack, type View } from './until-back.ts'

/** Does the tasks of one plan. */
export class TaskRunner {
  readonly #plan: Plan
  readonly #package: Uint8Array | undefined
  /** The members that are set up by now. */
  readonly #running: SeenMachine[]

  constructor(plan: Plan, offered: Uint8Array | undefined) {
    this.#plan = plan
    this.#package = offered
    this.#running = [...plan.running]
  }

  /** Does a task on one of its machines. Rejects with a CommandFailure. */
  async carryOut(task: Task, member: FolderMember): Promise<unknown> {
    const { members, leavers, fleet, staying, authority } = this.#plan
    const machine = [...members, ...leavers].find((one) => one.member === member) as SeenMachine
    const { shell } = machine.sight
    switch (task.kind) {
      case 'tell':
        return tellMachine(machine, task.telling)
      case 'set up':
        return this.#setUp(machine)
      case 'await':
        return this.#await(machine)
      case 'publish':
        return publishMoves(shell, fleet, { ...task, staying })
      case 'start':
        return shell.change(startCommand(member))
      case 'stop':
        return shell.change(`systemctl disable --now ${Unit[member.kind]}`)
      case 'stop store':
        return shell.change(`systemctl disable --now ${Unit.store}`)
      case 'restart':
        return this.#disturb(machine, () => shell.change(`${restartCommand(member)} || exit`))
      case 'install':
        return this.#disturb(machine, () => this.#install(machine))
      case 'update':
        return this.#disturb(machine, () => update(machine, task.paths))
      case 'add authority':
      case 'drop authority':
        return replaceFiles(machine, await authority!.bundleFor(machine, task.kind === 'add authority'))
      case 'renew store':
        return this.#disturb(machine, async () =>
          replaceFiles(machine, await authority!.certify(machine, 'store'), [RESTART_STORE]),
        )
      case 'renew api':
        return this.#disturb(machine, async () => replaceFiles(machine, await authority!.certify(machine, 'api')))
    }
  }

  async #setUp(machine: SeenMachine): Promise<void> {
    const { sight, offer } = machine
    if (offer !== undefined && offer.effect !== 'none') await installPackage(sight.shell, this.#package!, offer)
    await setUpMachine(machine, this.#plan)
    this.#running.push(machine)
  }

  /** The package is installed even if its server does not take over. */
  async #install({ member, offer, sight: { shell } }: SeenMachine): Promise<void> {
    const said = await installPackage(shell, this.#package!, offer!)
    await shell.change(startCommand(member))
    const status = isServer(member) ? await readStatus(shell) : undefined
    if (status !== undefined && printBuild(status) !== String(await shell.read('windrose --version')).trim())
      throw new CommandFailure(
        `the new version has not taken over, and ${printBuild(status)} goes on answering:${said}`,
      )
  }

  /** Changes a running machine, and waits until it is as well as before. */
  async #disturb(machine: SeenMachine, change: () => Promise<unknown>): Promise<void> {
    const expected = { member: machine.member, before: (await this.#view(machine)).own, stores: this.#stores }
    await change()
    await untilBack(async () => listFaults(await this.#view(machine), expected), STEADY_MS)
  }

  #await(machine: SeenMachine): Promise<void> {
    const expected = { member: machine.member, before: undefined, stores: this.#stores }
    return untilBack(async () => {
      const view = await this.#view(machine)
      // The servers of a new fleet have nobody to be compared with.
      if (machine.phase !== 'joining') return listFaults({ ...view, other: undefined }, expected)
      return [...listFaults(view, expected), ...(await this.#queryFromOutside(machine))]
    }, 0)
  }

  /** Two machines behind one NAT may not reach each other, so up to three are asked. */
  async #queryFromOutside(machine: SeenMachine): Promise<readonly string[]> {
    const [first] = machine.member.addresses ?? []
    const others = this.#plan.serving.filter((one) => one !== machine).slice(0, 3)
    if (first === undefined || others.length === 0) return []
    const address = withPort(first.address, first.port)
    const query = `windrose query ${this.#plan.fleet.zone} SOA --server ${quote(address)} || true`
    for (const { sight } of others) if (/NOERROR, flags.* aa/.test(String(await sight.shell.read(query)))) return []
    return [`the other machines get no answer from ${address}: open that port`]
  }

  get #stores(): readonly string[] {
    return this.#running.flatMap(({ member }) =>
      this.#plan.findings.unwell.includes(member) ? [] : (member.store ?? []),
    )
  }

  async #view(machine: SeenMachine): Promise<View> {
    const askOthers = async (): Promise<View['other']> => {
      for (const other of this.#running.filter((one) => one !== machine && isServer(one.member))) {
        const status = await readStatus(other.sight.shell)
        if (status !== undefined) return status
      }
      return undefined
    }
    if (!isServer(machine.member)) return { own: await askOthers(), other: undefined }
    const own = await readStatus(machine.sight.shell)
    return { own, other: own?.problems.length ? await askOthers() : undefined }
  }
}

/** A server notices new tokens by itself. */
function update(machine: SeenMachine, paths: readonly string[]): Promise<void> {
  const { member, folder, sight } = machine
  const files = readMachineFolder(folder).files.filter(({ path }) => paths.includes(path))
  const units = files.flatMap(({ path, unit }) => (path === pathOf(sight.settings.control?.tokens) ? [] : unit))
  const commands = [
    ...(units.includes(Unit.store) ? [RESTART_STORE] : []),
    units.includes(Unit[member.kind]) ? restartCommand(member) : startCommand(member),
  ]
  const loaded = loadFiles(files)
  noteSending(machine, loaded)
  return replaceFiles(machine, loaded, commands)
}
