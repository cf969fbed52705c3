import { EdnsOption, formatRcode, formatRr, type Message, parseClientSubnet, readName, rtypeOf } from '@windrose/dns'
import { askServer } from '@windrose/dns-client'
import { formatAddress, readPrefix } from '@windrose/ip'
import { CommandFailure, ExitCode, print, printJson } from '@windrose/terminal'
import type { InputOf } from '../verbs/define-verb.ts'
import type { QUERY } from '../verbs/inspect.ts'
import { extendedErrorsOf, formatExtendedError } from './extended-errors.ts'
import { findNameServer, readNameServer } from './find-name-server.ts'

/** `windrose query`: a small dig. Asks one question and prints the answer, with the scope of the client subnet. */
export async function query(input: InputOf<typeof QUERY>): Promise<void> {
  const { name, type } = input
  const qname = readName(name.endsWith('.') ? name : `${name}.`)
  if ('problem' in qname) throw new CommandFailure(`invalid name "${name}": ${qname.problem}`, ExitCode.usage)
  const qtype = rtypeOf(type)
  if (qtype === undefined) throw new CommandFailure(`unknown record type "${type}"`, ExitCode.usage)
  const client = input.client === undefined ? undefined : readPrefix(input.client)?.prefix
  if (input.client !== undefined && client === undefined) {
    const advice = /^[a-z]{2}$|^[a-z]{3,}:/i.test(input.client)
      ? '; for a country or an area, use "windrose explain"'
      : ''
    throw new CommandFailure(
      `invalid client "${input.client}": expected an address or a prefix${advice}`,
      ExitCode.usage,
    )
  }
  const { doubt, ...server } = input.server === undefined ? await findNameServer(input) : readNameServer(input.server)
  const question = { ...server, qname, qtype, tcp: input.tcp ?? false, client, timeoutMs: 5000 }
  const message = await askServer(question).catch((error: Error) => {
    throw new CommandFailure([error.message, ...(doubt === undefined ? [] : [doubt])].join('; '), ExitCode.unreachable)
  })
  if (input.json) printJson(jsonOf(message))
  else print(textOf(message))
}

function jsonOf(message: Message): object {
  const { answers, authorities, additionals } = message
  return {
    rcode: formatRcode(message.rcode),
    flags: flagsOf(message),
    clientSubnet: subnetOf(message) ?? null,
    extendedErrors: extendedErrorsOf(message),
    answers: answers.map(formatRr),
    authorities: authorities.map(formatRr),
    additionals: additionals.map(formatRr),
  }
}

function textOf(message: Message): string {
  const lines = [`; ${formatRcode(message.rcode)}, flags ${flagsOf(message).join(' ')}`]
  const subnet = subnetOf(message)
  if (subnet !== undefined) lines.push(`; client subnet ${subnet}`)
  lines.push(...extendedErrorsOf(message).map(formatExtendedError))
  for (const records of [message.answers, message.authorities, message.additionals])
    lines.push(...records.map(formatRr))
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
  return `${formatAddress(octets)}/${subnet.sourceLength}/${subnet.scopeLength}`
}
