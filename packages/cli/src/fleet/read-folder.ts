import { X509Certificate } from 'node:crypto'
import { existsSync, readdirSync } from 'node:fs'
import { join } from 'node:path'
import { isLoopback, readSocketAddress, type SocketAddress } from '@windrose/config'
import { printAddress, readAddress } from '@windrose/ip'
import { CommandFailure } from '../exit-code.ts'
import type { DesignedServer } from '../init/design.ts'
import { AGENT_PREFIX, agentAt, type Member } from '../init/member.ts'
import { storeUrl } from '../init/print-configuration.ts'
import { readLabel, readZone, withPort } from '../init/read-answers.ts'
import { ADMINISTRATOR_FILE, STORE_FILE } from '../init/store-files.ts'
import { readTextFile } from '../read-text-file.ts'
import { KEY_FILE, OWN_FILE } from './change-machine.ts'
import { parseSettings, storesOf } from './edits.ts'

export interface FolderServer extends DesignedServer {
  readonly kind: 'server'
  /** The URL of the store beside it. */
  readonly store: string | undefined
}

/** The fleet that a folder of `init --servers` describes. */
export interface Fleet {
  readonly dir: string
  /** The servers' host names are in this zone. */
  readonly zone: string
  /** At least one. A new server is modelled on the first. */
  readonly servers: readonly FolderServer[]
  readonly agents: readonly Member[]
  /** The stores of the first server that `init` did not make. */
  readonly otherStores: readonly string[]
  /** The servers whose store was made by 0.3.0 or earlier, and cannot change its users while it runs. */
  readonly withoutAdministrator: readonly string[]
  readonly isTrial: boolean
}

/** Reads the folders themselves, so that it needs no list that earlier releases did not write. Throws a CommandFailure. */
export function readFolder(dir: string): Fleet {
  const has = (name: string, file: string): boolean => existsSync(join(dir, name, file))
  const names = (existsSync(join(dir, 'operator')) ? readdirSync(dir) : [])
    .filter((name) => /^[a-z][a-z\d-]*$/.test(name) && has(name, KEY_FILE))
    .sort((a, b) => a.localeCompare(b, 'en', { numeric: true }))
  const servers = names.filter((name) => !name.startsWith(AGENT_PREFIX)).map((name) => readServer(dir, name))
  const host = servers.map(({ name }) => certificateOf(dir, name)?.host).find((one) => one !== undefined)
  const [first] = servers
  if (first === undefined || host === undefined) {
    throw new CommandFailure(
      `${dir} is not a folder of "windrose init --servers", with operator/ and a folder for each server: run this in that folder, or pass --dir`,
    )
  }
  return {
    dir,
    zone: readZone(host.slice(host.indexOf('.') + 1)),
    servers,
    agents: names
      .filter((name) => name.startsWith(AGENT_PREFIX))
      .map((name) => agentAt(name.slice(AGENT_PREFIX.length))),
    otherStores: storesOf(parseSettings(join(dir, first.name, OWN_FILE))).filter(
      (url) => !servers.some(({ store }) => store === url),
    ),
    withoutAdministrator: servers.flatMap(({ name, store }) =>
      store === undefined || has(name, ADMINISTRATOR_FILE) ? [] : name,
    ),
    isTrial: first.addresses.every(isLoopback),
  }
}

export function storesOfInit({ servers }: Fleet): readonly string[] {
  return servers.flatMap(({ store }) => store ?? [])
}

function readServer(dir: string, name: string): FolderServer {
  const file = join(dir, name, OWN_FILE)
  const { health, listen = [] } = parseSettings(file)
  // Behind NAT, only the certificate has the addresses that others use.
  const texts = certificateOf(dir, name)?.addresses.map((address) => withPort(address, 53)) ?? []
  const addresses = [texts.length > 0 ? texts : listen].flat().map((text) => readSocketAddress(String(text)))
  const readable = addresses.filter((one): one is SocketAddress => !('problem' in one))
  if (health?.name !== name || health.vantage === undefined || readable.length === 0)
    throw new CommandFailure(
      `${file} lacks listen, health.vantage or "health.name: ${name}": correct it, or move ${name}/ away`,
    )
  const server = {
    kind: 'server',
    name,
    vantage: readLabel('vantage', String(health.vantage)),
    addresses: readable,
  } as const
  return { ...server, store: existsSync(join(dir, name, STORE_FILE)) ? storeUrl(server) : undefined }
}

/** The servers of a trial have a certificate only for their stores. */
function certificateOf(dir: string, name: string): CertifiedNames | undefined {
  return (
    readCertificate(join(dir, name, `windrose/${name}.crt`)) ?? readCertificate(join(dir, name, 'redis/windrose.crt'))
  )
}

interface CertifiedNames {
  readonly host: string | undefined
  readonly addresses: readonly string[]
}

/** Undefined if the file is missing. */
export function readCertificate(file: string): CertifiedNames | undefined {
  if (!existsSync(file)) return undefined
  const text = readTextFile(file)
  try {
    const names = new X509Certificate(text).subjectAltName?.split(', ') ?? []
    const ofKind = (kind: string): string[] =>
      names.flatMap((one) => (one.startsWith(kind) ? one.slice(kind.length) : []))
    return { host: ofKind('DNS:')[0], addresses: ofKind('IP Address:').map((one) => printAddress(readAddress(one)!)) }
  } catch {
    throw new CommandFailure(`${file} is not a certificate in PEM: replace it; nothing has changed`)
  }
}
