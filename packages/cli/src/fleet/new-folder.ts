import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs'
import { join, relative, resolve } from 'node:path'
import { CommandFailure } from '../exit-code.ts'
import { openPrivateAuthority, type PrivateAuthority } from '../init/authority.ts'
import { AGENT_FILE, agentFile, certificateFiles } from '../init/machine-files.ts'
import { type Member, machineOf } from '../init/member.ts'
import { ownValues, userOf } from '../init/print-configuration.ts'
import { STORE_FILE, storeFiles } from '../init/store-files.ts'
import type { NewFile } from '../init/write-new-files.ts'
import { readTextFile } from '../read-text-file.ts'
import { type Change, changeKeys, changeStores, changeUsers, KEY_FILE, OWN_FILE } from './change-machine.ts'
import { replaceValue } from './edit-yaml.ts'
import { parseSettings } from './edits.ts'
import { type Fleet, type FolderServer, storesOfInit } from './read-folder.ts'

const INSTALLED = '/etc/windrose'

/** What the first server has in /etc/windrose for itself alone. All else there is the same on every server. */
export function ownFilesOf({ dir, servers }: Fleet): readonly string[] {
  const { name } = servers[0]!
  const { control, health } = parseSettings(join(dir, name, OWN_FILE))
  const passwords = (health?.stores ?? []).map((store) => (typeof store === 'object' ? store.password_file : undefined))
  const renamed = [health?.signing_key, control?.cert_file, control?.key_file, ...passwords].map((path) =>
    relative(INSTALLED, resolve(INSTALLED, String(path ?? ''))),
  )
  const own = ['windrose.yaml', 'fleet.key', 'redis.password', `${name}.crt`, `${name}.key`, ...renamed]
  // They go into a command.
  return [...new Set(own.filter((one) => one !== '').map((one) => one.replaceAll(/[^\w./-]/g, '?')))]
}

/** The folder of a new server, without its secrets: that of the first server, with what was edited there. */
export async function serverFiles(fleet: Fleet, server: FolderServer, change: Change): Promise<NewFile[]> {
  const { dir, zone, isTrial } = fleet
  const model = fleet.servers[0]!.name
  const from = join(dir, model, 'windrose')
  const own = [...ownFilesOf(fleet), 'fleet.yaml']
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
  const files = [
    ...shared,
    keyFile(fleet, change),
    { path: `${server.name}/${OWN_FILE}`, text: printOwnFile(fleet, server, change), isSecret: true },
    ...(isTrial ? [] : await certificateFiles(authority, zone, server, `windrose/${server.name}`)),
  ]
  if (server.store === undefined) return files
  const other = fleet.servers.find(({ store }) => store !== undefined)
  const users = changeUsers(other ? readTextFile(join(dir, other.name, STORE_FILE)) : '', change).match(
    /^user windrose-.*/gm,
  )
  return [
    ...files,
    ...storeFiles(server, users ?? [], isTrial ? resolve(dir) : undefined),
    ...(await certificateFiles(authority, zone, server, 'redis/windrose')),
  ]
}

/** The folder of a new agent, without its secrets. It gets the options of the first agent, with what was edited there. */
export function agentFiles(fleet: Fleet, agent: Member, change: Change): NewFile[] {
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
  if (fleet.isTrial) return files
  const plain = agentFile(agent.vantage, storesOfInit(fleet))
  const edited = model && join(dir, machineOf(model), AGENT_FILE)
  if (edited === undefined || !existsSync(edited)) return [...files, plain]
  const text = readTextFile(edited)
    .replace(/--vantage [\w.-]+/, `--vantage ${agent.vantage}`)
    .replace(/--username [\w.-]+/, `--username ${userOf(machineOf(agent))}`)
  return [...files, { ...plain, text }]
}

function keyFile({ dir, servers }: Fleet, change: Change): NewFile {
  const file = join(dir, servers[0]!.name, KEY_FILE)
  return { path: `${machineOf(change.member)}/${KEY_FILE}`, text: changeKeys(file, readTextFile(file), change) }
}

function printOwnFile({ dir, servers, isTrial }: Fleet, server: FolderServer, change: Change): string {
  const file = join(dir, servers[0]!.name, OWN_FILE)
  let text = readTextFile(file)
  const values = {
    ...ownValues(server, isTrial),
    'health.signing_key': 'fleet.key',
    'control.cert_file': `${server.name}.crt`,
    'control.key_file': `${server.name}.key`,
  }
  for (const [key, value] of Object.entries(values)) text = replaceValue(text, key.split('.'), value)
  const settings = parseSettings(file, text)
  if (settings.server?.nsid === servers[0]!.name) text = replaceValue(text, ['server', 'nsid'], server.name)
  for (const [i, store] of (settings.health?.stores ?? []).entries()) {
    text = replaceValue(text, ['health', 'stores', i, 'password_file'], 'redis.password')
    if (typeof store === 'object' && store.username === userOf(servers[0]!.name))
      text = replaceValue(text, ['health', 'stores', i, 'username'], userOf(server.name))
  }
  return changeStores(file, text, change)
}

async function readAuthority(dir: string): Promise<PrivateAuthority> {
  const [cert, key] = [join(dir, 'operator/ca.crt'), join(dir, 'operator/ca.key')]
  const files = { cert: readTextFile(cert), key: readTextFile(key) }
  try {
    return await openPrivateAuthority(files, new Date())
  } catch (error) {
    throw new CommandFailure(
      `cannot issue a certificate with ${cert} and ${key} (${(error as Error).message}): restore the files that init made`,
    )
  }
}
