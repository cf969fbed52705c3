import { join } from 'node:path'
import { readWriterKey, secretOf, writerKey } from '@windrose/system'
import { readTextFile } from '@windrose/terminal'
import { findRedisUser } from '../folder/changes/change-machine.ts'
import { type FleetMember, hashPassword, machineOf, machineUserOf } from '../folder/member.ts'
import { identitiesOf, REMOVED_FILE, readKeysIn, readRemoved } from '../folder/removed-keys.ts'
import { STORE_FILE } from '../folder/store-files.ts'
import { textIn } from '../remote/transfer.ts'
import type { MembershipUpdate } from '../steps/pending-work.ts'
import { formatMachineNames } from '../steps/step.ts'
import { trustCommand } from '../steps/trust-steps.ts'
import { type FleetMachine, type FleetSurvey, isSetUp, type SeenMachine } from './survey.ts'

/**
 * Compares the members of the folder with those that the machines trust. The folder may be outdated, so a difference alone changes
 * nothing: a machine joins only after `fleet add`, or if most machines trust it, and leaves only after `fleet remove`.
 */
export class Membership {
  readonly #survey: FleetSurvey
  /** The identities that some machine lists as removed. */
  readonly #removed: ReadonlySet<string>
  /** The machines whose lists count. */
  readonly listers: readonly SeenMachine[]
  readonly #behind: ReadonlySet<FleetMachine>
  readonly #leaving = new Map<FleetMachine, readonly string[]>()

  constructor(survey: FleetSurvey) {
    this.#survey = survey
    const setUp = [...survey.members, ...survey.leavers].filter(isSetUp)
    this.#removed = new Set(setUp.flatMap(({ state }) => readRemoved(textIn(state.files, REMOVED_FILE))))
    const leaving = survey.leavers.flatMap(({ identities }) => identities)
    // The name of a successor may lead to the machine that it replaces.
    const isFormer = (machine: FleetMachine): boolean =>
      survey.members.includes(machine) && ownIdentities(machine).some((own) => leaving.includes(own))
    this.listers = setUp.filter((machine) => !this.#isRemoved(machine) && !isFormer(machine))
    this.#behind = new Set(setUp.filter((machine) => this.#trustsRemoved(machine)))
    for (const leaver of survey.leavers) this.#leaving.set(leaver, this.#identify(leaver))
  }

  /** The members that the machines trust, but that the folder does not list. */
  get unknown(): readonly FleetMember[] {
    const known = new Set(this.#survey.members.map(({ member }) => writerKey(member)))
    const writers = new Set(this.listers.flatMap(({ state }) => [...state.keys.keys()]))
    return [...writers]
      .filter((writer) => !known.has(writer))
      .map((writer) => readWriterKey(writer)!)
      .filter((member) => this.listers.some((lister) => this.#staying(member, lister).length > 0))
  }

  /** Why a member of the folder must be left alone. */
  findObjection(machine: FleetMachine): string | undefined {
    const { name, member, phase } = machine
    if (this.#survey.fleet.sharesNothing) return undefined
    const outdated = `Get the present folder from your colleagues, or rebuild it with "windrose fleet recover"`
    const all = this.listers.filter((lister) => lister !== machine)
    const others = all.every((lister) => this.isBehind(lister)) ? all : all.filter((lister) => !this.isBehind(lister))
    const lacking = others.filter((lister) => this.#staying(member, lister).length === 0)
    if (machine.identities.some((identity) => this.#removed.has(identity)))
      return `${name} was removed from the fleet, and this folder still has it. ${outdated}`
    // A machine that was told of its own removal no longer lists its key.
    const hasLeft = phase === 'joining' && isSetUp(machine) && ownIdentities(machine).length === 0
    if (hasLeft || ownIdentities(machine).some((identity) => this.#isLeaving(identity)))
      return `ssh leads to the former ${name}. Correct ~/.ssh/config, or delete that machine's keys and state with "apt purge windrose"`
    if (phase !== 'joining' && lacking.length > 0 && 2 * lacking.length >= others.length) {
      const names = formatMachineNames(lacking.map((lister) => lister.member))
      const trust = this.findTrust(machine, lacking)
      const advice = trust === undefined ? '' : `. If it is a member, run this there: ${trustCommand(trust.change)}`
      return `${name} is not trusted on ${names}, so it may have been removed. ${outdated}${advice}`
    }
    if (machine.state === undefined) return undefined
    const hasOtherKey = others.some((lister) => {
      const listed = this.#stayingByName(name, lister)
      return listed.length > 0 && !ownIdentities(machine).some((own) => listed.includes(own))
    })
    if (hasOtherKey && phase === 'joining') return `the fleet has another ${name} already. ${outdated}`
    const hash = isSetUp(machine) ? undefined : this.#hashOf(member)
    if (hasOtherKey || (hash !== undefined && hash !== hashInFolder(machine)))
      return `the fleet knows ${name} by another key or password. Restore its backup, or replace it: "windrose fleet remove ${name} --lost", then "windrose fleet add"`
    return undefined
  }

  /** Undefined if all of `machines` trust this member. */
  findTrust(machine: FleetMachine, machines: readonly SeenMachine[]): MembershipUpdate | undefined {
    const { member, folder } = machine
    const lacking = machines.filter((other) => other !== machine && this.#staying(member, other).length === 0)
    const publicKey = (isSetUp(machine) ? machine.state.keys : readKeysIn(folder)).get(writerKey(member))?.at(-1)
    if (lacking.length === 0 || publicKey === undefined) return undefined
    const joins = { publicKey, passwordHash: this.#hashOf(member) ?? hashInFolder(machine) }
    return { change: { member, joins, store: member.store }, machines: lacking.map((other) => other.member) }
  }

  /** Its machines are those of `machines` that still trust the leaver. */
  findDistrust(leaver: FleetMachine, machines: readonly SeenMachine[]): MembershipUpdate {
    const { member } = leaver
    const identities = this.#leaving.get(leaver)!
    const trusting = machines.filter((machine) => machine !== leaver && this.isTrustedOn(leaver, machine))
    const isStoreReused = this.#survey.fleet.servers.some(({ store }) => store === member.store)
    const change = { member, store: isStoreReused ? undefined : member.store }
    return { change, identities, machines: trusting.map((machine) => machine.member) }
  }

  /** Whether a machine has missed a removal, as one from an old backup has. */
  isBehind(machine: SeenMachine): boolean {
    return this.#behind.has(machine)
  }

  #trustsRemoved({ state: { keys } }: SeenMachine): boolean {
    return this.#removed.values().some((identity) => {
      const member = readWriterKey(identity.split(' ')[0]!)
      return member !== undefined && identitiesOf(member, keys).includes(identity)
    })
  }

  isTrustedOn(leaver: FleetMachine, { state }: SeenMachine): boolean {
    return identitiesOf(leaver.member, state.keys).some((identity) => this.#leaving.get(leaver)!.includes(identity))
  }

  /** Whether the fleet has another machine of the leaver's name by now. */
  isReplaced({ name }: FleetMachine): boolean {
    return this.listers.some((lister) => this.#stayingByName(name, lister).length > 0)
  }

  /** Until a removal has begun, an unknown key under the leaver's name is one that it has rotated to. Later it is a successor's. */
  #identify({ member, identities, phase }: FleetMachine): readonly string[] {
    const { members, leavers } = this.#survey
    const hasBegun = phase === 'retired' || identities.some((identity) => this.#removed.has(identity))
    const filed = [...members, ...leavers].flatMap((machine) => machine.identities)
    const listed = this.listers.flatMap(({ state }) => identitiesOf(member, state.keys))
    const rotated = listed.filter((identity) => !filed.includes(identity) && (!hasBegun || this.#removed.has(identity)))
    return [...new Set([...identities, ...rotated])]
  }

  #isRemoved(machine: FleetMachine): boolean {
    return ownIdentities(machine).some((identity) => this.#removed.has(identity))
  }

  #isLeaving(identity: string): boolean {
    return this.#removed.has(identity) || this.#leaving.values().some((some) => some.includes(identity))
  }

  #staying(member: FleetMember, { state }: SeenMachine): readonly string[] {
    return identitiesOf(member, state.keys).filter((identity) => !this.#isLeaving(identity))
  }

  /** Two servers of one name share a host name and a Redis user, even at different vantages. */
  #stayingByName(name: string, lister: SeenMachine): readonly string[] {
    const listed = lister.state.keys
      .keys()
      .map((writer) => readWriterKey(writer)!)
      .toArray()
    return listed.filter((member) => machineOf(member) === name).flatMap((member) => this.#staying(member, lister))
  }

  /** The hash of a member's password, if a store knows it. */
  #hashOf(member: FleetMember): string | undefined {
    const rules = this.listers
      .filter((lister) => this.#staying(member, lister).length > 0)
      .map(({ state }) => findRedisUser(textIn(state.files, STORE_FILE), machineUserOf(machineOf(member))))
    return /#([\da-f]{64})\b/.exec(rules.join(' '))?.[1]
  }
}

function ownIdentities(machine: FleetMachine): readonly string[] {
  return isSetUp(machine) ? identitiesOf(machine.member, machine.state.keys) : machine.identities
}

function hashInFolder({ folder }: FleetMachine): string {
  return hashPassword(secretOf(readTextFile(join(folder, 'windrose/redis.password'))))
}
