import { existsSync, readFileSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { formatAddress, isLoopback, isUnspecifiedAddress, readAddress } from '@windrose/ip'
import { CommandFailure } from '@windrose/terminal'
import { formatFirst, formatList } from '@windrose/text'
import {
  type AddressChange,
  findUnfinished,
  readAddressChanges,
  replacementsFor,
  WITH_ADDRESSES,
} from '../folder/address-change.ts'
import { AUTHORITY, isOwnAuthority, readAuthority, readCertificates } from '../folder/authorities.ts'
import { derive } from '../folder/derived/derive.ts'
import { listSettings, listShared, sharedFolderIn } from '../folder/derived/sources.ts'
import { FileEdits, parseSettings, readToEdit } from '../folder/edits/edits.ts'
import { combineAddressChanges, type NewAddresses, replaceAddresses } from '../folder/edits/replace-addresses.ts'
import { certificatePaths, FLEET_FOLDER, OWN_FILE, RECEIVERS_FILE, STEPS_FILE } from '../folder/layout.ts'
import { folderFileOf } from '../folder/machine-folder.ts'
import { readProgress, writeProgress } from '../folder/machine-progress.ts'
import { machineOf } from '../folder/member.ts'
import { MEMBERS_FILE } from '../folder/members-file.ts'
import { invalid, type ServerAddress, withPrivate } from '../folder/read-answers.ts'
import {
  certifiedNames,
  type FleetFolder,
  type FolderMember,
  type FolderServer,
  fleetMembers,
  formatRecord,
  isServer,
  readFolder,
} from '../folder/read-folder.ts'
import { FLEET_FILE } from '../folder/revision/pulled-header.ts'
import { admitNewAddresses, changeGlue } from '../steps/moving-steps.ts'
import { printVerbResult } from '../steps/report.ts'
import { type FleetStep, step } from '../steps/step.ts'

interface MoveInput {
  readonly dir: string
  readonly machine: string
  readonly address: readonly string[]
  readonly json?: boolean
}

const ADDRESSES_MAX = 16
const MULTICAST = /^(22[4-9]\.|23\d\.|ff[\da-f]{2}:)/

/** `windrose fleet move`. It changes only the folder, and records what `fleet sync` has to replace on the machines. */
export async function moveMachine({ dir, machine, address: texts, json }: MoveInput): Promise<void> {
  const fleet = readFolder(dir)
  if (fleet.isTrial) throw new CommandFailure(`${dir} is a trial on this computer: make a new one with "windrose init"`)
  const member = fleetMembers(fleet).find((candidate) => machineOf(candidate) === machine)
  if (member === undefined)
    throw new CommandFailure(
      `no machine ${JSON.stringify(machine.slice(0, 100))} in ${dir}: it has ${formatList(fleetMembers(fleet).map(machineOf))}`,
    )
  const folder = join(dir, machine)
  const { moving, former } = readProgress(folder)
  const change = readChange(member, texts, moving?.outer ?? {})
  const whole = {
    outer: combineAddressChanges(moving?.outer ?? {}, change.outer),
    inner: combineAddressChanges(moving?.inner ?? {}, change.inner),
  }
  refuseChain(whole)
  refuseTaken(fleet, member, change)
  const settings = listSettings(dir)
  if (settings === undefined)
    throw new CommandFailure(
      `cannot read ${FLEET_FOLDER}/${FLEET_FILE}: correct what "windrose check" finds in it, or restore it with "windrose config pull"; nothing has changed`,
    )

  refuseUsed(dir, settings, change, texts, moving?.outer)

  const edits = new FileEdits()
  const members = fleetMembers(fleet).map((candidate) => (candidate === member ? change.member : candidate))
  // No file need have the address of an agent.
  const unseen = new Map(isServer(member) ? Object.entries(change.outer) : [])
  for (const { address } of member.addresses ?? []) unseen.delete(address)
  const replaceIn = (file: string, reader?: FolderMember): void =>
    edits.change(file, (text) => {
      for (const [from, to] of unseen) if (replaceAddresses(text, { [from]: to }) !== text) unseen.delete(from)
      return replaceAddresses(text, replacementsFor([change], reader))
    })
  for (const name of [...settings.map((file) => file.name), `${sharedFolderIn(dir)}/${RECEIVERS_FILE}`, STEPS_FILE])
    replaceIn(join(dir, name))
  for (const listed of members)
    for (const path of WITH_ADDRESSES) replaceIn(folderFileOf(join(dir, machineOf(listed)), path), listed)
  if (unseen.size > 0)
    throw new CommandFailure(
      `no file in ${dir} has ${formatList([...unseen.keys()])}: check the former address; nothing has changed`,
    )
  const hints = [...(isServer(member) ? await certify(dir, member, change, edits) : []), ...nameOtherFiles(dir, change)]
  // This comes last, so that the same command can finish a run that was interrupted.
  if (isServer(member)) edits.set(join(dir, MEMBERS_FILE), formatRecord(fleet.zone, members))

  // A public address that only moves behind NAT still leads to the machine.
  const given = Object.entries({ ...change.inner, ...change.outer })
  const left = given.filter(([from]) => !change.member.addresses?.some(({ address }) => address === from))
  writeProgress(folder, {
    moving: whole,
    former: Object.fromEntries(
      Object.entries(combineAddressChanges(former, Object.fromEntries(left))).slice(-ADDRESSES_MAX),
    ),
  })
  edits.write()
  const moved = readFolder(dir)
  derive(moved)
  const steps = [
    ...hints,
    ...admitNewAddresses(moved, [change]),
    step(`When ${machine} has its new address, change the machines, the pools and the records:`, 'windrose fleet sync'),
    ...changeGlue(moved, [change]),
  ]
  const pairs = given.map(([from, to]) => `from ${from} to ${to}`)
  printVerbResult(fleet, json, {
    headline: `Moved ${machine} ${formatList(pairs)}`,
    written: [],
    changed: edits.files,
    steps,
  })
}

/** Reads `NEW`, `PUBLIC/PRIVATE` and `OLD=NEW`. The member of the result has the new addresses. `pending` is its unfinished move. */
function readChange(member: FolderMember, texts: readonly string[], pending: NewAddresses): AddressChange {
  const name = machineOf(member)
  const outer: Record<string, string> = {}
  const inner: Record<string, string> = {}
  const moved = new Map<ServerAddress, ServerAddress>()
  if (texts.length > ADDRESSES_MAX) throw invalid('addresses', texts.join(' '), `expected at most ${ADDRESSES_MAX}`)
  for (const text of texts) {
    const [, left, right = '', behind] = /^(?:([^=]*)=)?([^/]*)(?:\/(.*))?$/s.exec(text)!
    const to = readOne(right, text)
    const isOfFamily = (address: string): boolean => address.includes(':') === to.includes(':')
    const named = left === undefined ? undefined : readOne(left, text)
    const from =
      named === undefined
        ? member.addresses?.find((listener) => isOfFamily(listener.address))?.address
        : (pending[named] ?? named)
    if (from === undefined)
      throw invalid(
        'address',
        text,
        `${MEMBERS_FILE} has no IPv${isOfFamily('::') ? 6 : 4} address of ${name}, so name the former one too: OLD=${to}`,
      )
    if (!isOfFamily(from)) throw invalid('address', text, 'expected OLD=NEW of one family')
    if (from in outer) throw invalid('address', text, `${from} has got a new address already`)
    outer[from] = to
    const own = member.addresses?.find(({ address }) => address === from)
    if (own === undefined && behind !== undefined)
      throw invalid('address', text, "only a name server's own address takes a private one")
    if (own === undefined) continue
    // A provider that changes the public address leaves the private one alone.
    const next = withPrivate({ family: own.family, port: own.port, address: to }, behind ?? own.private)
    moved.set(own, next)
    inner[own.private ?? from] = next.private ?? to
  }
  const change = { outer: combineAddressChanges({}, outer), inner: combineAddressChanges({}, inner) }
  if (Object.keys({ ...change.outer, ...change.inner }).length === 0)
    throw new CommandFailure(`${name} has this address in the folder already. Run "windrose fleet sync"`)
  if (!isServer(member)) return { member, ...change }
  return {
    member: { ...member, addresses: member.addresses.map((listener) => moved.get(listener) ?? listener) },
    ...change,
  }
}

function readOne(word: string, text: string): string {
  const read = readAddress(word)
  const address = read && formatAddress(read)
  if (address === undefined || isUnspecifiedAddress(address) || isLoopback({ address }) || MULTICAST.test(address))
    throw invalid('address', text, "expected the machine's IP address without a port, such as 192.0.2.54")
  return address
}

/** Replacing addresses twice must change nothing more, in the shared files and in the machine's own. */
function refuseChain({ outer, inner }: Omit<AddressChange, 'member'>): void {
  const [chained] = [outer, { ...outer, ...inner }].flatMap((all) =>
    Object.values(all).filter((address) => address in all),
  )
  if (chained !== undefined)
    throw new CommandFailure(
      `${chained} is both a former and a new address: move one address, and run "windrose fleet sync" before the next`,
    )
}

function refuseTaken(fleet: FleetFolder, member: FolderMember, { outer }: AddressChange): void {
  const unfinished = readAddressChanges(fleet).filter((change) => change.member !== member)
  // Machines behind different NATs may have the same private address, so it cannot be replaced everywhere.
  for (const { name, addresses } of fleet.servers) {
    const own = addresses.find((listener) => listener.private !== undefined && listener.private in outer)
    if (own !== undefined)
      throw new CommandFailure(
        `${own.private} is the private address of ${name}: to change it, run "windrose fleet move ${name} ${own.address}/NEW"`,
      )
  }
  for (const address of Object.entries(outer).flat()) {
    const owner = fleet.servers.find(
      (server) => server !== member && server.addresses.some((own) => own.address === address),
    )
    const reason = owner
      ? `${address} is the address of ${owner.name}: give each machine its own`
      : findUnfinished(unfinished, address)
    if (reason !== undefined) throw new CommandFailure(reason)
  }
}

/**
 * Nothing tells two uses of one address apart, so a move to an address of the zone cannot be corrected: the next move would take the other
 * records along. It may be a typing error, so it needs the form OLD=NEW, and no unfinished move.
 */
function refuseUsed(
  dir: string,
  settings: readonly { readonly name: string }[],
  { outer }: AddressChange,
  texts: readonly string[],
  pending: NewAddresses | undefined,
): void {
  for (const [from, to] of Object.entries(outer)) {
    const isNamed = texts.some((text) => text.includes('=') && readOne(text.split('=')[0]!, text) === from)
    // The same command finishes a run that was interrupted.
    if (pending?.[from] === to || (isNamed && pending === undefined)) continue
    const using = settings.filter(({ name }) => {
      const text = readToEdit(join(dir, name))
      return replaceAddresses(text, { [to]: from }) !== text
    })
    if (using.length === 0) continue
    const way =
      pending === undefined ? `write ${from}=${to}` : `run "windrose fleet sync" first, and then write ${from}=${to}`
    throw new CommandFailure(
      `${to} is already in ${formatFirst(
        using.map(({ name }) => name),
        3,
      )}. If that is the same machine, ${way}; nothing has changed`,
    )
  }
}

/** Issues the certificates of a server again, with all their other names. Returns what is left for the user. */
async function certify(
  dir: string,
  before: FolderServer,
  change: AddressChange,
  edits: FileEdits,
): Promise<FleetStep[]> {
  const folder = join(dir, before.name)
  const listOf = ({ addresses = [] }: FolderMember): string[] =>
    addresses.flatMap((listener) => [listener.address, listener.private ?? []].flat())
  const former = listOf(before)
  const present = listOf(change.member)
  if (former.join() === present.join()) return []
  const settings = parseSettings(join(folder, OWN_FILE))
  const authorities = readCertificates(join(dir, AUTHORITY.cert)).filter(isOwnAuthority)
  const left: string[] = []
  for (const use of ['store', 'api'] as const) {
    const [certFile, keyFile] = certificatePaths(settings, use).map((path) => join(folder, path))
    const [old] = certFile === undefined ? [] : readCertificates(certFile)
    if (old === undefined || !authorities.some(({ publicKey }) => old.verify(publicKey))) {
      if (use === 'api' ? settings.control?.cert_file !== undefined : before.store !== undefined)
        left.push(use === 'api' ? 'API' : use)
      continue
    }
    const { hosts, addresses } = certifiedNames(old)
    const kept = addresses.filter((address) => !former.includes(address) && !present.includes(address))
    const { cert, key } = await (await readAuthority(dir)).issue(hosts, [...present, ...kept])
    edits.set(certFile!, cert)
    edits.addSecret(keyFile!, key, certFile!)
  }
  return left.map((use) =>
    step(
      `The certificate of the ${use} of ${before.name} is not from this folder's authority. If it names the former address, replace it in ${before.name}/ first.`,
    ),
  )
}

/** The formats of these files are not ours, and some are secrets or programs. */
function nameOtherFiles(dir: string, { outer }: { readonly outer: NewAddresses }): FleetStep[] {
  const naming = listShared(dir).filter(({ name }) => {
    const file = join(dir, name)
    const text = existsSync(file) && statSync(file).size <= 2 ** 20 ? readFileSync(file, 'latin1') : ''
    return replaceAddresses(text, outer) !== text
  })
  const names = naming.map(({ name }) => name)
  return names.length === 0 ? [] : [step(`Look at ${formatFirst(names, 10)}: the former address still stands there.`)]
}
