import { isIP } from 'node:net'
import { readSocketAddress } from '@windrose/ip'
import { CommandFailure } from '@windrose/terminal'
import { parse } from 'yaml'
import { yamlList, yamlScalar } from './edits/edit-yaml.ts'
import type { DesignedServer } from './member.ts'
import { invalid, readLabel, readZone, withPort, withPrivate } from './read-answers.ts'

/** The file that records the machines, in the folder of `init`. */
export const MEMBERS_FILE = 'operator/members.yaml'

/** A server as the folder records it. */
export interface RecordedServer extends DesignedServer {
  readonly hasStore: boolean
  /** Only for a cluster, whose store has a load balancer of its own. */
  readonly storeAddress?: string
}

/** The machines of a fleet, as `init` and `fleet` record them. Their own files may be edited, and so cannot tell. */
export interface RecordedMembers {
  /** The servers' host names are in this zone. */
  readonly zone: string | undefined
  readonly servers: readonly RecordedServer[]
  /** The vantage of each agent. */
  readonly agents: readonly string[]
}

const CHARACTERS_MAX = 65_536

/** Formats the file that records the machines. */
export function formatMembers({ zone, servers, agents }: RecordedMembers & { readonly zone: string }): string {
  const lines = servers.map(({ name, vantage, addresses, hasStore, storeAddress }) => {
    const texts = yamlList(addresses.map(({ address, port }) => withPort(address, port)))
    const inner = addresses.flatMap((address) => address.private ?? [])
    const behindNat = inner.length === 0 ? '' : `, private: ${yamlList(inner)}`
    const apart = storeAddress === undefined ? '' : `, store_address: ${yamlScalar(storeAddress)}`
    return `\n  ${yamlScalar(name)}: { vantage: ${yamlScalar(vantage)}, addresses: ${texts}${behindNat}, store: ${hasStore}${apart} }`
  })
  return `# The machines of the fleet, with the addresses that others use. "windrose fleet add" and "windrose fleet remove" rewrite this file.
zone: ${yamlScalar(zone)}
servers:${lines.join('')}
agents: ${yamlList(agents)}
`
}

/** Parses the file that records the machines. Every key at the top may be missing. Throws a CommandFailure. */
export function readMembers(file: string, text: string): RecordedMembers {
  try {
    if (text.length > CHARACTERS_MAX) throw new Error(`more than ${CHARACTERS_MAX} characters`)
    const { zone, servers, agents } = mappingOf('the file', parse(text, { logLevel: 'error' }))
    return {
      zone: zone === undefined ? undefined : readZone(String(zone)),
      servers: Object.entries(mappingOf('servers', servers)).map(([name, keys]) => readServer(name, keys)),
      agents: [...new Set([agents ?? []].flat().map((vantage) => readLabel('agent', String(vantage))))],
    }
  } catch (error) {
    const reason = (error as Error).message.split('\n')[0]!.replace(/[.:]$/, '')
    throw new CommandFailure(`${file}: ${reason}. Correct it first; nothing has changed`)
  }
}

function readServer(name: string, keys: unknown): RecordedServer {
  const { vantage = '', addresses = [], private: inner = [], store, store_address: apart } = mappingOf(name, keys)
  const texts = [addresses].flat().map(String)
  if (texts.length === 0 || typeof store !== 'boolean')
    throw invalid('server', name, 'expected "addresses", and "store" with true or false')
  if (apart !== undefined && (typeof apart !== 'string' || !isIP(apart) || apart.includes('%')))
    throw invalid('store_address', String(apart), 'expected one IP address without a port, such as 192.0.2.54')
  return {
    name: readLabel('server name', name),
    vantage: readLabel('vantage', String(vantage)),
    addresses: texts.map((text) => {
      const address = readSocketAddress(text)
      if ('problem' in address) throw invalid('address', text, 'expected ADDRESS:PORT, such as 192.0.2.53:53')
      const isOfFamily = (candidate: string): boolean => candidate.includes(':') === (address.family === 6)
      return withPrivate(address, [inner].flat().map(String).find(isOfFamily))
    }),
    hasStore: store,
    ...(apart !== undefined && { storeAddress: apart }),
  }
}

function mappingOf(what: string, value: unknown): Readonly<Record<string, unknown>> {
  if (typeof (value ?? {}) !== 'object' || Array.isArray(value)) throw new Error(`expected keys and values in ${what}`)
  return (value ?? {}) as Record<string, unknown>
}
