import { EdnsOption, equalNames, type Message, nameKey, Rcode, type Rr, Rtype, SvcParamKey } from '@windrose/dns'
import type { ExplainedDecision, ExplainedHint, ExplainedName, Explanation, Snapshot } from '@windrose/nameserver'
import { type Endpoint, wholeAnswer } from '@windrose/steering'

/**
 * Compares the response with the decisions of its explanation. Returns a sentence for each difference. The response inside the
 * explanation is ignored.
 */
export function differences({ names }: Explanation, response: Message, { aliases }: Snapshot): string[] {
  const found: string[] = []
  const { qtype } = response.questions[0]!
  const expect = (what: string, told: unknown, sent: unknown): void => {
    const a = JSON.stringify(told)
    const b = JSON.stringify(sent)
    if (a !== b) found.push(`${what}: told ${a}, sent ${b}`)
  }
  const scopes = names.flatMap((name) => [name, ...(name.hints ?? [])]).map(({ scope }) => scope ?? 0)
  const sentScope = scopeOf(response)
  if (sentScope !== undefined && response.rcode !== Rcode.REFUSED) expect('scope', Math.max(0, ...scopes), sentScope)
  if (response.rcode === Rcode.SERVFAIL) {
    expect('answers of a failure', [], response.answers)
    return found
  }
  // The addresses of an alias are served under its own name.
  for (const name of names.filter((_, i) => !names.slice(0, i).some(isAnswered))) {
    const sent = response.answers.filter(({ owner }) => equalNames(owner, name.owner))
    if (name.kind === 'steered') {
      // Queries for other types than addresses get only a CNAME.
      const isForAddresses = qtype === Rtype.A || qtype === Rtype.AAAA
      const endpoints = answeredEndpoints(name).filter(
        ({ kind, isAlias }) => isForAddresses || (kind === 'name' && isAlias !== true),
      )
      const alias = endpoints.find(({ isAlias }) => isAlias === true)
      if (alias === undefined) {
        expect(
          `records of ${name.service?.name}`,
          endpoints.map(recordOf),
          sent.map(({ rtype, rdata }) => [rtype, [...rdata]]),
        )
        for (const { ttl } of sent) expect('TTL', name.decision!.ttl, ttl)
      } else {
        const told = addressesOf(alias, names, aliases, qtype)
        if (told !== undefined)
          expect(
            `addresses of ${alias.label}`,
            told,
            sent.map(({ rdata }) => [...rdata]),
          )
        for (const { ttl } of sent)
          if (ttl > name.decision!.ttl) found.push(`TTL ${ttl} is more than ${name.decision!.ttl}`)
      }
    }
    for (const hint of name.hints ?? []) {
      if (qtype === Rtype.HTTPS || qtype === Rtype.SVCB) expectHint(hint, sent, expect)
      else if (response.additionals.length > 0) expectHost(hint, response.additionals, expect)
    }
  }
  return found
}

type Expect = (what: string, told: unknown, sent: unknown) => void

function expectHint(hint: ExplainedHint, sent: readonly Rr[], expect: Expect): void {
  const endpoints = answeredEndpoints(hint)
  const isAddresses = endpoints.length > 0 && endpoints.every(({ kind }) => kind !== 'name')
  const told = isAddresses ? endpoints.flatMap(({ target }) => [...target]) : []
  const key = hint.family === 'ipv4' ? SvcParamKey.IPV4HINT : SvcParamKey.IPV6HINT
  const records = sent.filter(({ owner, rdata }) => {
    const target = rdata.slice(2)
    return target[0] === 0 ? equalNames(owner, hint.target) : startsWith(target, hint.target)
  })
  for (const { rdata, ttl } of records) {
    expect(`${hint.family} hints to ${hint.service.name}`, told, paramOf(rdata, key))
    if (isAddresses && ttl > hint.decision.ttl) expect('TTL of hints', hint.decision.ttl, ttl)
  }
}

/** Checks the addresses of a host in MX or SRV records. */
function expectHost(hint: ExplainedHint, additionals: readonly Rr[], expect: Expect): void {
  const rtype = hint.family === 'ipv4' ? Rtype.A : Rtype.AAAA
  const endpoints = answeredEndpoints(hint)
  const told = endpoints.every(({ kind }) => kind !== 'name') ? endpoints.map(({ target }) => [...target]) : []
  const sent = additionals.filter((record) => record.rtype === rtype && equalNames(record.owner, hint.target))
  expect(
    `${hint.family} addresses of ${hint.service.name}`,
    told,
    sent.map(({ rdata }) => [...rdata]),
  )
  for (const { ttl } of sent) expect('TTL of a host', hint.decision.ttl, ttl)
}

function startsWith(octets: Uint8Array, start: Uint8Array): boolean {
  return start.every((octet, i) => octets[i] === octet)
}

/** The value of a parameter in HTTPS rdata; empty if it is missing. */
function paramOf(rdata: Uint8Array, wanted: number): number[] {
  let at = 2
  while (rdata[at]! > 0) at += 1 + rdata[at]!
  for (at += 1; at < rdata.length;) {
    const key = (rdata[at]! << 8) | rdata[at + 1]!
    const length = (rdata[at + 2]! << 8) | rdata[at + 3]!
    if (key === wanted) return [...rdata.slice(at + 4, at + 4 + length)]
    at += 4 + length
  }
  return []
}

function isAnswered(name: ExplainedName): boolean {
  return answeredEndpoints(name).some(({ isAlias }) => isAlias === true)
}

function answeredEndpoints({ decision, variant = -1 }: Partial<ExplainedDecision>): readonly Endpoint[] {
  const answered = decision?.variants[variant]
  return answered === undefined ? [] : wholeAnswer(answered)
}

function recordOf({ kind, target }: Endpoint): [number, number[]] {
  return [{ ipv4: Rtype.A, ipv6: Rtype.AAAA, name: Rtype.CNAME }[kind], [...target]]
}

/** Undefined if steering does not determine them. */
function addressesOf(
  alias: Endpoint,
  names: readonly ExplainedName[],
  aliases: Snapshot['aliases'],
  qtype: number,
): number[][] | undefined {
  const outside = aliases.get(nameKey(alias.target))
  if (outside !== undefined) return (qtype === Rtype.AAAA ? outside.ipv6 : outside.ipv4).map((octets) => [...octets])
  const last = names.at(-1)!
  const endpoints = answeredEndpoints(last)
  const isPlain = last.kind === 'steered' && endpoints.every(({ kind }) => kind !== 'name')
  return isPlain ? endpoints.map(({ target }) => [...target]) : undefined
}

export function scopeOf({ edns }: Message): number | undefined {
  return edns?.options.find(({ code }) => code === EdnsOption.CLIENT_SUBNET)?.data[3]
}
