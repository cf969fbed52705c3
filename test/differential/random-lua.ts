import type { Shares } from './imported-answers.ts'

/** The client as PowerDNS code sees it. */
export interface LuaClient {
  readonly address: string
  readonly country: string
  readonly continent: string
}

/** Code, and a function with its meaning. */
interface Code<T> {
  readonly lua: string
  readonly of: (client: LuaClient) => T
}

/** Creates a random LUA record that chooses by location, with its answers according to the documentation of PowerDNS. */
export function randomLua(random: () => number): Code<Shares> {
  const below = (limit: number): number => Math.floor(random() * limit)
  const oneOf = <T>(items: readonly T[]): T => items[below(items.length)]!
  const address = (): string => `192.0.2.${1 + below(250)}`
  const several = (): string[] => [...new Set([address(), address(), address()])]
  const quoted = (items: readonly string[]): string => `{${items.map((item) => `'${item}'`).join(', ')}}`
  const fixed = (lua: string, answers: readonly (readonly [string, number])[]): Code<Shares> => {
    const sum = answers.reduce((total, [, weight]) => total + weight, 0)
    return { lua, of: () => new Map(answers.map(([answer, weight]) => [answer, weight / sum])) }
  }
  const answer = (): Code<Shares> => {
    const first = address()
    const addresses = several()
    return oneOf([
      () => fixed(`'${first}'`, [[first, 1]]),
      () => fixed(quoted(addresses), [[addresses.toSorted().join(' '), 1]]),
      () =>
        fixed(
          `pickrandom(${quoted(addresses)})`,
          addresses.map((item) => [item, 1]),
        ),
      () => {
        const weighted = addresses.map((item) => [item, 1 + below(9)] as const)
        return fixed(
          `pickwrandom({${weighted.map(([item, weight]) => `{${weight}, '${item}'}`).join(', ')}})`,
          weighted,
        )
      },
    ])()
  }
  const condition = (depth: number): Code<boolean> => {
    const country = oneOf(['DE', 'FR', 'US', 'JP'])
    const continent = oneOf(['EU', 'NA', 'AS'])
    const simple: readonly Code<boolean>[] = [
      { lua: `country('${country}')`, of: (client) => client.country === country },
      { lua: `country({'${country}', 'GB'})`, of: (client) => [country, 'GB'].includes(client.country) },
      { lua: `countryCode() == '${country.toLowerCase()}'`, of: (client) => client.country === country },
      // PowerDNS has codes in lower case.
      { lua: `continentCode() == '${continent}'`, of: () => false },
      { lua: `({${continent.toLowerCase()} = 1})[continentCode()]`, of: (client) => client.continent === continent },
      { lua: `continent('${continent}')`, of: (client) => client.continent === continent },
      { lua: "netmask({'10.0.0.0/8'})", of: (client) => client.address.startsWith('10.') },
    ]
    if (depth === 0 || random() < 0.6) return oneOf(simple)
    const first = condition(depth - 1)
    const other = condition(depth - 1)
    return oneOf([
      { lua: `(${first.lua} and ${other.lua})`, of: (client) => first.of(client) && other.of(client) },
      { lua: `(${first.lua} or ${other.lua})`, of: (client) => first.of(client) || other.of(client) },
      { lua: `not (${first.lua})`, of: (client) => !first.of(client) },
    ])
  }
  const block = (depth: number): Code<Shares> => {
    const last = answer()
    if (depth === 0) return { lua: `return ${last.lua}`, of: last.of }
    const first = condition(2)
    const other = condition(1)
    const choice = block(depth - 1)
    const more = answer()
    const rest = oneOf([
      `return ${more.lua} end return ${last.lua}`,
      `pool = ${more.lua} else pool = ${last.lua} end return pool`,
    ])
    return {
      lua: `local pool if ${first.lua} then ${choice.lua} elseif ${other.lua} then ${rest}`,
      of: (client) => (first.of(client) ? choice.of(client) : other.of(client) ? more.of(client) : last.of(client)),
    }
  }
  if (random() < 0.3) {
    const is = condition(2)
    const then = answer()
    const otherwise = answer()
    return {
      lua: `${is.lua} and ${then.lua} or ${otherwise.lua}`,
      of: (client) => (is.of(client) ? then : otherwise).of(client),
    }
  }
  const { lua, of } = block(below(3))
  return { lua: `;${lua}`, of }
}
