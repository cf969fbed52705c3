import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs'
import { dirname, join, relative, resolve } from 'node:path'
import { isLoopback, isUnspecifiedAddress, readSocketAddress } from '@windrose/ip'
import { readTextFile } from '@windrose/terminal'
import { fromInside, storeUrl } from './addresses.ts'
import {
  AGENT_FILE,
  agentFile,
  agentOptions,
  formatAgentFile,
  optionValues,
  readAgentFile,
  withIdentity,
  withoutOption,
} from './agent-file.ts'
import { readAuthority } from './authorities.ts'
import { certificateFiles } from './authority.ts'
import { changeKeys, changeStores, changeUsers, type MemberChange } from './changes/change-machine.ts'
import { removeItem, removeKey, replaceValue } from './edits/edit-yaml.ts'
import { parseSettings, storeUrlsOf } from './edits/edits.ts'
import { INSTALLED, KEY_FILE, OWN_FILE } from './layout.ts'
import { type FleetMember, machineOf, machineUserOf } from './member.ts'
import { ownValues } from './own-values.ts'
import { type FleetFolder, type FolderServer, storesOfInit } from './read-folder.ts'
import { SETUP_FOLDER } from './setup-record.ts'
import { STORE_FILE, storeFiles } from './store-files.ts'
import type { NewFile } from './write-new-files.ts'

/** The folder of a new machine, without its secrets. */
export interface NewFolder {
  readonly files: readonly NewFile[]
  /** The settings of the model that may name that machine, and have no counterpart for the new one. */
  readonly leftOut: readonly string[]
}

/** A server whose files a new one gets, and the text of its windrose.yaml. */
export interface ModelServer {
  readonly server: FolderServer
  readonly file: string
  readonly text: string
}

/** Reads a server's own file as the model for a new server. */
export function modelIn(folder: string, server: FolderServer): ModelServer {
  const file = join(folder, OWN_FILE)
  return { server, file, text: readTextFile(file) }
}

/** What a server has in /etc/windrose for itself alone. All else there is the same on every server. */
export function ownFilesOf({ server: { name }, file, text }: ModelServer): readonly string[] {
  const { control, health, notify } = parseSettings(file, text)
  const heartbeats = (Array.isArray(notify) ? notify : []).flatMap((receiver) =>
    receiver?.format === 'heartbeat' ? receiver.url_file : [],
  )
  const logins = (health?.stores ?? []).flatMap((store) =>
    typeof store === 'object' ? [store.password_file, store.cert_file, store.key_file] : [],
  )
  const renamed = [health?.signing_key, control?.cert_file, control?.key_file, ...logins, ...heartbeats].map((path) =>
    relative(INSTALLED, resolve(INSTALLED, String(path ?? ''))),
  )
  const own = ['windrose.yaml', 'fleet.key', 'redis.password', `${name}.crt`, `${name}.key`, SETUP_FOLDER, ...renamed]
  return [...new Set(own.filter((path) => path !== ''))]
}

/** The folder of a new server. It gets the files of the first server, with what was edited there. */
export async function serverFiles(fleet: FleetFolder, server: FolderServer, change: MemberChange): Promise<NewFolder> {
  const { dir, zone, isTrial } = fleet
  const model = modelIn(join(dir, fleet.servers[0]!.name), fleet.servers[0]!)
  const from = dirname(model.file)
  const own = [...ownFilesOf(model), 'fleet.yaml']
  const shared = readdirSync(from, { recursive: true, encoding: 'utf8' }).flatMap((path): NewFile[] => {
    // A server of a trial keeps its state here.
    if (own.includes(path) || path.startsWith('state/')) return []
    const info = statSync(join(from, path), { throwIfNoEntry: false })
    if (!info?.isFile()) return []
    return [
      {
        path: `${server.name}/windrose/${path}`,
        text: readFileSync(join(from, path)),
        isSecret: (info.mode & 0o044) === 0,
      },
    ]
  })
  const authority = await readAuthority(dir)
  const { text, leftOut } = adaptOwnFile(
    { ...model, text: changeStores(model.file, model.text, change) },
    server,
    isTrial,
  )
  const files = [
    ...shared,
    keyFile(fleet, change),
    { path: `${server.name}/${OWN_FILE}`, text, isSecret: true },
    ...(isTrial ? [] : await certificateFiles(authority, zone, server, `windrose/${server.name}`)),
  ]
  if (server.store === undefined) return { files, leftOut }
  const other = fleet.servers.find(({ store }) => store !== undefined)
  const users = changeUsers(other ? readTextFile(join(dir, other.name, STORE_FILE)) : '', change).match(
    /^user windrose-.*/gm,
  )
  files.push(
    ...storeFiles(server, users ?? [], isTrial ? resolve(dir) : undefined),
    ...(await certificateFiles(authority, zone, server, 'redis/windrose')),
  )
  return { files, leftOut }
}

/** The folder of a new agent. It gets the options of the first agent, with what was edited there. */
export function agentFiles(fleet: FleetFolder, agent: FleetMember, change: MemberChange): NewFolder {
  const {
    dir,
    servers,
    agents: [model],
  } = fleet
  const files = [
    {
      path: `${machineOf(agent)}/windrose/ca.crt`,
      text: readTextFile(join(dir, machineOf(model ?? servers[0]!), 'windrose/ca.crt')),
    },
    keyFile(fleet, change),
  ]
  if (fleet.isTrial) return { files, leftOut: [] }
  const edited = model && join(dir, machineOf(model), AGENT_FILE)
  const { options, variables } = readAgentFile(edited !== undefined && existsSync(edited) ? readTextFile(edited) : '')
  const ofModel = [
    'cert-file',
    'key-file',
    ...(optionValues(options, 'metrics').some(isOfOneMachine) ? ['metrics'] : []),
  ]
  const leftOut = ofModel.filter((name) => optionValues(options, name).length > 0)
  const own =
    options === ''
      ? agentOptions(agent.vantage, storesOfInit(fleet), INSTALLED)
      : withIdentity(leftOut.reduce(withoutOption, options), agent.vantage, INSTALLED)
  return {
    files: [...files, agentFile(agent.vantage, formatAgentFile(own, variables))],
    leftOut: leftOut.map((name) => `--${name}`),
  }
}

function keyFile({ dir, servers }: FleetFolder, change: MemberChange): NewFile {
  const file = join(dir, servers[0]!.name, KEY_FILE)
  return { path: `${machineOf(change.member)}/${KEY_FILE}`, text: changeKeys(file, readTextFile(file), change) }
}

/** The model's windrose.yaml, made into that of `server`. */
export function adaptOwnFile(
  { server: model, file, text }: ModelServer,
  server: FolderServer,
  isTrial: boolean,
): { readonly text: string; readonly leftOut: readonly string[] } {
  const values = {
    ...ownValues(server, isTrial),
    'health.signing_key': 'fleet.key',
    'control.cert_file': `${server.name}.crt`,
    'control.key_file': `${server.name}.key`,
  }
  for (const [key, value] of Object.entries(values)) text = replaceValue(text, key.split('.'), value)
  const settings = parseSettings(file, text)
  const ofModel: (readonly (string | number)[])[] = [
    ['control', 'url'],
    ['server', 'chaos', 'id'],
  ]
  if (settings.server?.nsid === model.name) text = replaceValue(text, ['server', 'nsid'], server.name)
  else ofModel.push(['server', 'nsid'])
  if ([settings.server?.proxy_protocol?.listen ?? []].flat().some(isOfOneMachine))
    ofModel.push(['server', 'proxy_protocol'])
  // Behind NAT, a server may not reach its own public address. The default allows for that, and an interval does not.
  const isBehindNat = server.addresses.some((address) => address.private !== undefined)
  if (isBehindNat && /^\d/.test(String(settings.server?.check_delegation))) ofModel.push(['server', 'check_delegation'])
  // A server reaches its own store at its private address.
  const urls = new Map([
    [storeUrl(fromInside(model)), storeUrl(model)],
    [storeUrl(server), storeUrl(fromInside(server))],
  ])
  for (const [i, store] of (settings.health?.stores ?? []).entries()) {
    const url = urls.get(storeUrlsOf(settings)[i]!)
    if (url !== undefined) text = replaceValue(text, ['health', 'stores', i, 'url'], `"${url}"`)
    text = replaceValue(text, ['health', 'stores', i, 'password_file'], 'redis.password')
    if (typeof store === 'object' && store.username === machineUserOf(model.name))
      text = replaceValue(text, ['health', 'stores', i, 'username'], machineUserOf(server.name))
    ofModel.push(['health', 'stores', i, 'cert_file'], ['health', 'stores', i, 'key_file'])
  }
  const leftOut = ofModel.filter((path) => removeKey(text, path) !== text)
  // Another server's calls would hide the death of the model.
  const heartbeats = (Array.isArray(settings.notify) ? settings.notify : []).flatMap((receiver, i) =>
    receiver?.format === 'heartbeat' ? i : [],
  )
  return {
    text: heartbeats.reduceRight((rest, i) => removeItem(rest, ['notify'], i), leftOut.reduce(removeKey, text)),
    leftOut: [
      ...leftOut.map((path) => path.join('.').replace(/\.(\d+)/, '[$1]')),
      ...(heartbeats.length > 0 ? ['the heartbeat in notify'] : []),
    ],
  }
}

/** Every machine can listen on a wildcard or a loopback address. */
function isOfOneMachine(text: unknown): boolean {
  const read = readSocketAddress(String(text))
  return 'problem' in read || !(isLoopback(read) || isUnspecifiedAddress(read.address))
}
