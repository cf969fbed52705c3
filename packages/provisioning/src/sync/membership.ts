import { join } from 'node:path'
import { readWriterKey, secretOf, writerKey } from '@windrose/system'
import { readTextFile } from '@windrose/terminal'
import { findUser } from '../folder/changes/change-machine.ts'
import { hashPassword, type Member, machineOf, userOf } from '../folder/member.ts'
import { identitiesOf, keysIn, REMOVED_FILE, readRemoved } from '../folder/removed-keys.ts'
import { STORE_FILE } from '../folder/store-files.ts'
import { textIn } from '../remote/transfer.ts'
import { namesOf } from '../steps/step.ts'
import { trustCommand } from '../steps/trust-steps.ts'
import type { Telling } from '../steps/work.ts'
import { isSetUp, type Machine, type SeenMachine, type Survey } from './survey.ts'

/**
 * Compares the members of the folder with those that the machines trust. The folder may be outdated, so a difference alone changes
 * nothing: a machine joins only after `fleet add`, or if most machines trust it, and leaves only after `fleet remove`.
 */
export class Membership {
  readonly #survey: Survey
  /** The identities that some machine lists as removed. */
  readonly #removed: ReadonlySet<string>
  /** The machines whose lists count. */
  readonly listers: readonly SeenMachine[]
  readonly #behind: ReadonlySet<Machine>
  readonly #leaving = new Map<Machine, readonly string[]>()

  constructor(survey: Survey) {
    this.#survey = survey
    const setUp = [...survey.members, ...survey.leavers].filter(isSetUp)
    this.#removed = new Set(setUp.flatMap(({ sight }) => readRemoved(textIn(sight.files, REMOVED_FILE))))
    const leaving = survey.leavers.flatMap(({ identities }) => identities)
    // The name of a successor may lead to the machine that it replaces.
    const isFormer = (one: Machine): boolean =>
      survey.members.includes(one) && ownIdentities(one).some((own) => leaving.includes(own))
    this.listers = setUp.filter((one) => !this.#isRemoved(one) && !isFormer(one))
    this.#behind = new Set(setUp.filter((one) => this.#trustsRemoved(one)))
    for (const leaver of survey.leavers) this.#leaving.set(leaver, this.#identify(leaver))
  }

  /** The members that the machines trust, but that the folder does not list. */
  get unknown(): readonly Member[] {
    const known = new Set(this.#survey.members.map(({ member }) => writerKey(member)))
    const writers = new Set(this.listers.flatMap(({ sight }) => [...sight.keys.keys()]))
    return [...writers]
      .filter((writer) => !known.has(writer))
      .map((writer) => readWriterKey(writer)!)
      .filter((member) => this.listers.some((lister) => this.#staying(member, lister).length > 0))
  }

  /** Why a member of the folder must be left alone. */
  findObjection(machine: Machine): string | undefined {
    const { name, member, phase } = machine
    if (this.#survey.fleet.sharesNothing) return undefined
    const outdated = `Get the present folder from your colleagues, or rebuild it with "windrose fleet recover"`
    const all = this.listers.filter((one) => one !== machine)
    const others = all.every((one) => this.isBehind(one)) ? all : all.filter((one) => !this.isBehind(one))
    const lacking = others.filter((one) => this.#staying(member, one).length === 0)
    if (machine.identities.some((one) => this.#removed.has(one)))
      return `${name} was removed from the fleet, and this folder still has it. ${outdated}`
    // A machine that was told of its own removal no longer lists its key.
    const hasLeft = phase === 'joining' && isSetUp(machine) && ownIdentities(machine).length === 0
    if (hasLeft || ownIdentities(machine).some((one) => this.#isLeaving(one)))
      return `ssh leads to the former ${name}. Correct ~/.ssh/config, or delete that machine's keys and state with "apt purge windrose"`
    if (phase !== 'joining' && lacking.length > 0 && 2 * lacking.length >= others.length) {
      const names = namesOf(lacking.map((one) => one.member))
      const trust = this.findTrust(machine, lacking)
      const advice = trust === undefined ? '' : `. If it is a member, run this there: ${trustCommand(trust.change)}`
      return `${name} is not trusted on ${names}, so it may have been removed. ${outdated}${advice}`
    }
    if (machine.sight === undefined) return undefined
    const hasOtherKey = others.some((one) => {
      const listed = this.#stayingByName(name, one)
      return listed.length > 0 && !ownIdentities(machine).some((own) => listed.includes(own))
    })
    if (hasOtherKey && phase === 'joining') return `the fleet has another ${name} already. ${outdated}`
    const hash = isSetUp(machine) ? undefined : this.#hashOf(member)
    if (hasOtherKey || (hash !== undefined && hash !== hashInFolder(machine)))
      return `the fleet knows ${name} by another key or password. Restore its backup, or replace it: "windrose fleet remove ${name} --lost", then "windrose fleet add"`
    return undefined
  }

  /** Undefined if all of `machines` trust this member. */
  findTrust(machine: Machine, machines: readonly SeenMachine[]): Telling | undefined {
    const { member, folder } = machine
    const lacking = machines.filter((one) => one !== machine && this.#staying(member, one).length === 0)
    const publicKey = (isSetUp(machine) ? machine.sight.keys : keysIn(folder)).get(writerKey(member))?.at(-1)
    if (lacking.length === 0 || publicKey === undefined) return undefined
    const joins = { publicKey, passwordHash: this.#hashOf(member) ?? hashInFolder(machine) }
    return { change: { member, joins, store: member.store }, machines: lacking.map((one) => one.member) }
  }

  /** Its machines are those of `machines` that still trust the leaver. */
  findDistrust(leaver: Machine, machines: readonly SeenMachine[]): Telling {
    const { member } = leaver
    const identities = this.#leaving.get(leaver)!
    const trusting = machines.filter((one) => one !== leaver && this.isTrustedOn(leaver, one))
    const isStoreReused = this.#survey.fleet.servers.some(({ store }) => store === member.store)
    const change = { member, store: isStoreReused ? undefined : member.store }
    return { change, identities, machines: trusting.map((one) => one.member) }
  }

  /** Whether a machine has missed a removal, as one from an old backup has. */
  isBehind(machine: SeenMachine): boolean {
    return this.#behind.has(machine)
  }

  #trustsRemoved({ sight: { keys } }: SeenMachine): boolean {
    return this.#removed.values().some((identity) => {
      const member = readWriterKey(identity.split(' ')[0]!)
      return member !== undefined && identitiesOf(member, keys).includes(identity)
    })
  }

  isTrustedOn(leaver: Machine, { sight }: SeenMachine): boolean {
    return identitiesOf(leaver.member, sight.keys).some((one) => this.#leaving.get(leaver)!.includes(one))
  }

  /** Whether the fleet has another machine of the leaver's name by now. */
  isReplaced({ name }: Machine): boolean {
    return this.listers.some((one) => this.#stayingByName(name, one).length > 0)
  }

  /** Until a removal has begun, an unknown key under the leaver's name is one that it has rotated to. Later it is a successor's. */
  #identify({ member, identities, phase }: Machine): readonly string[] {
    const { members, leavers } = this.#survey
    const hasBegun = phase === 'retired' || identities.some((one) => this.#removed.has(one))
    const filed = [...members, ...leavers].flatMap((one) => one.identities)
    const listed = this.listers.flatMap(({ sight }) => identitiesOf(member, sight.keys))
    const rotated = listed.filter((one) => !filed.includes(one) && (!hasBegun || this.#removed.has(one)))
    return [...new Set([...identities, ...rotated])]
  }

  #isRemoved(machine: Machine): boolean {
    return ownIdentities(machine).some((one) => this.#removed.has(one))
  }

  #isLeaving(identity: string): boolean {
    return this.#removed.has(identity) || this.#leaving.values().some((some) => some.includes(identity))
  }

  #staying(member: Member, { sight }: SeenMachine): readonly string[] {
    return identitiesOf(member, sight.keys).filter((one) => !this.#isLeaving(one))
  }

  /** Two servers of one name share a host name and a Redis user, even at different vantages. */
  #stayingByName(name: string, lister: SeenMachine): readonly string[] {
    const listed = lister.sight.keys
      .keys()
      .map((writer) => readWriterKey(writer)!)
      .toArray()
    return listed.filter((one) => machineOf(one) === name).flatMap((one) => this.#staying(one, lister))
  }

  /** The hash of a member's password, if a store knows it. */
  #hashOf(member: Member): string | undefined {
    const rules = this.listers
      .filter((one) => this.#staying(member, one).length > 0)
      .map(({ sight }) => findUser(textIn(sight.files, STORE_FILE), userOf(machineOf(member))))
    return /#([\da-f]{64})\b/.exec(rules.join(' '))?.[1]
  }
}

function ownIdentities(machine: Machine): readonly string[] {
  return isSetUp(machine) ? identitiesOf(machine.member, machine.sight.keys) : machine.identities
}

function hashInFolder({ folder }: Machine): string {
  return hashPassword(secretOf(readTextFile(join(folder, 'windrose/redis.password'))))
}
