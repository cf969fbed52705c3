import { EdnsOption, type Message, parseClientSubnet, printRcode, printRr, readName, rtypeOf } from '@windrose/dns'
import { askServer } from '@windrose/dns-client'
import { printAddress, readPrefix } from '@windrose/ip'
import type { ApiOptions } from '../client/api-options.ts'
import { CommandFailure, ExitCode } from '../exit-code.ts'
import { print, printJson } from '../output.ts'
import { findNameServer, readServer } from './find-name-server.ts'

/** Options of `windrose query`. */
export interface QueryWish extends ApiOptions {
  /** `127.0.0.1:5300`, `[::1]:53`. Default: the server that the control API belongs to. */
  readonly server?: string
  readonly client?: string
  readonly tcp?: boolean
  readonly json?: boolean
}

/** `windrose query`: a small dig. Asks one question and prints the answer, with the scope of the client subnet. */
export async function query(name: string, type: string, wish: QueryWish): Promise<void> {
  const qname = readName(name.endsWith('.') ? name : `${name}.`)
  if ('problem' in qname) throw new CommandFailure(`invalid name "${name}": ${qname.problem}`, ExitCode.usage)
  const qtype = rtypeOf(type)
  if (qtype === undefined) throw new CommandFailure(`unknown record type "${type}"`, ExitCode.usage)
  const client = wish.client === undefined ? undefined : readPrefix(wish.client)?.prefix
  if (wish.client !== undefined && client === undefined) {
    const advice = /^[a-z]{2}$|^[a-z]{3,}:/i.test(wish.client)
      ? '; for a country or an area, use "windrose explain"'
      : ''
    throw new CommandFailure(
      `invalid client "${wish.client}": expected an address or a prefix${advice}`,
      ExitCode.usage,
    )
  }
  const { doubt, ...server } = wish.server === undefined ? await findNameServer(wish) : readServer(wish.server)
  const question = { ...server, qname, qtype, tcp: wish.tcp ?? false, client, timeoutMs: 5000 }
  const message = await askServer(question).catch((error: Error) => {
    throw new CommandFailure([error.message, ...(doubt === undefined ? [] : [doubt])].join('; '), ExitCode.unreachable)
  })
  if (wish.json) printJson(jsonOf(message))
  else print(textOf(message))
}

function jsonOf(message: Message): object {
  const { answers, authorities, additionals } = message
  return {
    rcode: printRcode(message.rcode),
    flags: flagsOf(message),
    clientSubnet: subnetOf(message) ?? null,
    answers: answers.map(printRr),
    authorities: authorities.map(printRr),
    additionals: additionals.map(printRr),
  }
}

function textOf(message: Message): string {
  const lines = [`; ${printRcode(message.rcode)}, flags ${flagsOf(message).join(' ')}`]
  const subnet = subnetOf(message)
  if (subnet !== undefined) lines.push(`; client subnet ${subnet}`)
  for (const records of [message.answers, message.authorities, message.additionals]) lines.push(...records.map(printRr))
  return lines.join('\n')
}

function flagsOf(message: Message): string[] {
  return (['qr', 'aa', 'tc', 'rd', 'ra'] as const).filter((flag) => message[flag])
}

/** `81.2.69.0/24/17`: address, source and scope, as dig writes them. */
function subnetOf(message: Message): string | undefined {
  const option = message.edns?.options.find(({ code }) => code === EdnsOption.CLIENT_SUBNET)
  const subnet = option && parseClientSubnet(option.data)
  if (subnet === undefined) return undefined
  const octets = new Uint8Array(subnet.family === 2 ? 16 : 4)
  octets.set(subnet.address)
  return `${printAddress(octets)}/${subnet.sourceLength}/${subnet.scopeLength}`
}
