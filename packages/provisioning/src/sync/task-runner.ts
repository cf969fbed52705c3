import { formatBuild } from '@windrose/api'
import { asFailure, CommandFailure } from '@windrose/terminal'
import { unpublishedAddresses } from '../folder/address-change.ts'
import { Unit } from '../folder/machine-folder.ts'
import { writeProgress } from '../folder/machine-progress.ts'
import { withPort } from '../folder/read-answers.ts'
import { type FolderMember, isServer } from '../folder/read-folder.ts'
import { BASELINE_FILE, type Baseline, baselineOf, readStatus } from '../remote/inspect-machine.ts'
import type { Package } from '../remote/offer.ts'
import { quoteForShell } from '../remote/ssh-session.ts'
import { listLost } from '../setup/until-working.ts'
import type { Task } from '../steps/step.ts'
import { moveFiles } from './addresses/move-files.ts'
import { RESTART_STORE, replaceFiles, restartCommand, startCommand } from './files/replace-files.ts'
import { updateFiles, updateTokens } from './files/update-files.ts'
import { awaitRelief, hasOtherServer } from './last-server.ts'
import { sendMembershipUpdate, setUpMachine } from './machine-actions.ts'
import type { SyncPlan } from './plan.ts'
import { publishAddresses, publishMoves } from './revision.ts'
import type { SeenMachine } from './survey.ts'
import { listFaults, STEADY_MS, type StatusPair, untilBack } from './until-back.ts'

const REACH_MS = 30_000

/** Does the tasks of one plan. */
export class TaskRunner {
  readonly #plan: SyncPlan
  readonly #package: Package | undefined
  readonly #allowsBrokenChain: boolean
  /** The members that are set up by now. */
  readonly #running: SeenMachine[]
  readonly #storeSetups: Promise<void>[] = []
  #checked: Promise<void> | undefined

  constructor(plan: SyncPlan, offered: Package | undefined, allowsBrokenChain = false) {
    this.#allowsBrokenChain = allowsBrokenChain
    this.#plan = plan
    this.#package = offered
    this.#running = [...plan.running]
  }

  /** Does a task on one of its machines. Rejects with a CommandFailure. */
  async carryOut(task: Task, member: FolderMember): Promise<unknown> {
    const { members, leavers, fleet, staying, authority, readdressing } = this.#plan
    const machine = [...members, ...leavers].find((candidate) => candidate.member === member) as SeenMachine
    const { shell } = machine.state
    switch (task.kind) {
      case 'tell':
        return sendMembershipUpdate(machine, task.membershipUpdate)
      case 'set up':
        return this.#setUp(machine)
      case 'await':
        return this.#await(machine)
      case 'reach':
        return untilBack(() => this.#queryFromOutside(machine), 0, REACH_MS)
      case 'confirm':
        return this.#confirm(machine, machine.state.baseline)
      case 'publish':
        // Resolvers may learn of a server from the zone until now.
        for (const { folder } of leavers.filter((leaver) => task.moves.some((move) => move.member === leaver.member)))
          writeProgress(folder, { forgottenAt: undefined })
        return publishMoves(shell, fleet, { ...task, staying })
      case 'move':
        return this.#move(machine)
      case 'publish addresses':
        return publishAddresses(shell, fleet, unpublishedAddresses(readdressing.changes), task.reason)
      case 'start':
        return shell.change(startCommand(member))
      case 'stop':
        return shell.change(`systemctl disable --now ${Unit[member.kind]}`)
      case 'stop store':
        return shell.change(`systemctl disable --now ${Unit.store}`)
      case 'restart':
        return this.#disturb(machine, () => shell.change(`${restartCommand(member)} || exit`))
      case 'install':
        this.#checked ??= this.#checkServers()
        await this.#checked
        return this.#disturb(machine, () => this.#install(machine))
      case 'update':
        return this.#disturb(machine, () => updateFiles(machine, task.update, this.#allowsBrokenChain))
      case 'tokens':
        return updateTokens(machine, task.update)
      case 'add authority':
      case 'drop authority':
        return replaceFiles(machine, await authority!.bundleFor(machine, task.kind === 'add authority'))
      case 'renew store':
        return this.#disturb(machine, async () =>
          replaceFiles(machine, await authority!.certify(machine, 'store'), { commands: [RESTART_STORE] }),
        )
      case 'renew api':
        return this.#disturb(machine, async () => replaceFiles(machine, await authority!.certify(machine, 'api')))
    }
  }

  #setUp(machine: SeenMachine): Promise<void> {
    const { state, offer, member } = machine
    const work = async (): Promise<void> => {
      if (offer !== undefined && offer.effect !== 'none') await this.#package!.installOn(state.shell, offer)
      // Every other machine needs a store to start.
      if (member.store === undefined) await Promise.allSettled(this.#storeSetups)
      await setUpMachine(machine, this.#plan)
      this.#running.push(machine)
    }
    const done = work()
    if (member.store !== undefined) this.#storeSetups.push(done)
    return done
  }

  /** The new program judges the configuration of each server that is to get it, before the first machine does. */
  async #checkServers(): Promise<void> {
    const due = this.#plan.steps.flatMap(({ task }) => (task?.kind === 'install' ? task.machines : []))
    const servers = this.#plan.running.filter(({ member }) => isServer(member) && due.includes(member))
    for (const { name, offer, state } of servers) {
      await this.#package!.checkOn(state.shell).catch((error: unknown) => {
        const { message, code } = asFailure(error)
        throw new CommandFailure(
          `nothing is installed, because "windrose check" of ${offer!.version} fails on ${name}: ${message}\n` +
            '  To give it a corrected file first, run "windrose fleet sync" without --package.',
          code,
        )
      })
    }
  }

  /** The package is installed even if its server does not take over. */
  async #install({ member, offer, state: { shell } }: SeenMachine): Promise<void> {
    const said = await this.#package!.installOn(shell, offer!)
    await shell.change(startCommand(member))
    const status = isServer(member) ? await readStatus(shell) : undefined
    if (status !== undefined && formatBuild(status) !== String(await shell.read('windrose --version')).trim())
      throw new CommandFailure(
        `the new version has not taken over, and ${formatBuild(status)} goes on answering:${said}`,
      )
  }

  /** While some machines have the former address, problems come and go. So only the stores count. */
  async #move(machine: SeenMachine): Promise<void> {
    await this.#awaitRelief(machine)
    await moveFiles(machine, this.#plan.readdressing.changes)
    if (machine.moving !== undefined || !isServer(machine.member)) return
    const stores = this.#plan.readdressing.changes.flatMap(({ member }) => member.store ?? [])
    await untilBack(async () => {
      const status = await readStatus(machine.state.shell)
      if (status === undefined) return ['it does not respond to "windrose status"']
      return listLost(status.stores.filter(({ store }) => stores.includes(store)))
    }, 0)
  }

  async #awaitRelief(machine: SeenMachine): Promise<void> {
    if (hasOtherServer(this.#plan.fleet, machine))
      await awaitRelief(machine, [...new Set([...this.#running, ...this.#plan.serving])], REACH_MS)
  }

  /** Changes a running machine, and waits until it is as well as before. */
  async #disturb(machine: SeenMachine, change: () => Promise<unknown>): Promise<void> {
    await this.#awaitRelief(machine)
    const { shell, baseline } = machine.state
    const before = baseline ?? baselineOf((await this.#view(machine)).own)
    await shell.change(`cat > ${BASELINE_FILE}`, Buffer.from(JSON.stringify(before)))
    await change()
    await this.#confirm(machine, before)
  }

  async #confirm(machine: SeenMachine, before: Baseline | undefined): Promise<void> {
    const expected = { member: machine.member, before, stores: this.#stores }
    await untilBack(async () => listFaults(await this.#view(machine), expected), STEADY_MS).catch((error: unknown) => {
      throw new CommandFailure(
        `${asFailure(error).message}\n  It keeps the change. You can take an edit back in the folder, or a version with --allow-downgrade.\n` +
          `  To accept it as it is, delete ${BASELINE_FILE} on ${machine.name}.`,
      )
    })
    await machine.state.shell.change(`rm -f ${BASELINE_FILE}`)
  }

  #await(machine: SeenMachine): Promise<void> {
    const expected = { member: machine.member, before: undefined, stores: this.#stores }
    return untilBack(async () => {
      const view = await this.#view(machine)
      // The servers of a new fleet have nobody to be compared with.
      return listFaults(machine.phase === 'joining' ? view : { ...view, other: undefined }, expected)
    }, 0)
  }

  /** Two machines behind one NAT may not reach each other, so up to three are asked. */
  async #queryFromOutside(machine: SeenMachine): Promise<readonly string[]> {
    const [first] = machine.member.addresses ?? []
    const others = this.#plan.serving.filter((other) => other !== machine).slice(0, 3)
    if (first === undefined || others.length === 0) return []
    const address = withPort(first.address, first.port)
    const query = `windrose query ${this.#plan.fleet.zone} SOA --server ${quoteForShell(address)} || true`
    for (const { state } of others) if (/NOERROR, flags.* aa/.test(String(await state.shell.read(query)))) return []
    return [
      `the other machines get no answer from ${address}: open that port. If the address is wrong, run "windrose fleet move ${machine.name} ADDRESS"`,
    ]
  }

  get #stores(): readonly string[] {
    return this.#running.flatMap(({ member }) =>
      this.#plan.findings.unwell.includes(member) ? [] : (member.store ?? []),
    )
  }

  async #view(machine: SeenMachine): Promise<StatusPair> {
    const askOthers = async (): Promise<StatusPair['other']> => {
      for (const other of this.#running.filter((running) => running !== machine && isServer(running.member))) {
        const status = await readStatus(other.state.shell)
        if (status !== undefined) return status
      }
      return undefined
    }
    if (!isServer(machine.member)) return { own: await askOthers(), other: undefined }
    const own = await readStatus(machine.state.shell)
    return { own, other: own?.problems.length ? await askOthers() : undefined }
  }
}
