import { execFile } from 'node:child_process'
import { lookup } from 'node:dns/promises'
import type { NewAddresses } from '../folder/edits/replace-addresses.ts'

/** One way to log in to a machine. */
export interface SshRoute {
  readonly host: string
  /** Of ssh. */
  readonly options: readonly string[]
}

/**
 * The ways to a host, the ordinary one first. None if the configuration of ssh leads it to a `forbidden` address. After a move, that
 * configuration may lead to a former address, which a stranger may have by now, and the host key is known only under that address.
 */
export async function findRoutes(
  host: string,
  forbidden: readonly string[],
  former: NewAddresses,
): Promise<SshRoute[]> {
  if (forbidden.length + Object.keys(former).length === 0) return [{ host, options: [] }]
  const settings = await new Promise<string>((resolve) =>
    execFile('ssh', ['-G', '--', host], { timeout: SETTINGS_MS }, (_, text) => resolve(text)),
  )
  const setting = (key: string): string | undefined => new RegExp(`^${key} (.*)`, 'm').exec(settings)?.[1]
  const name = setting('hostname') ?? host
  const port = setting('port') ?? '22'
  // Only a jump host may be able to resolve the name.
  const addresses = (await lookup(name, { all: true }).catch(() => [])).map(({ address }) => address)
  const moved = addresses.flatMap((address) => former[address] ?? []).at(0)
  if (moved === undefined && addresses.some((address) => forbidden.includes(address))) return []

  const options = moved === undefined ? [] : [`-oHostName=${moved}`]
  const earlier = Object.keys(former).filter((address) => (moved ? [moved] : addresses).includes(former[address]!))
  const aliases = setting('hostkeyalias') === undefined ? [...new Set([...(moved ? [name] : []), ...earlier])] : []
  return [
    { host, options },
    ...aliases.map((alias) => ({
      host,
      options: [...options, `-oHostKeyAlias=${port === '22' ? alias : `[${alias}]:${port}`}`],
    })),
    // A machine that has no name may have its user and its key under "Host ADDRESS".
    ...(addresses.includes(host) ? earlier : []).map((address) => ({
      host: address,
      options: [`-oHostName=${host}`, `-oHostKeyAlias=${address}`],
    })),
  ]
}

const SETTINGS_MS = 20_000
