import { type Imported, imported } from './imported.ts'

export type Keys = Readonly<Record<string, unknown>>

/** Creates a record set with values, or an alias if the value begins with `->`. */
export const set = (name: string, type: string, value: string | readonly string[], routing: Keys = {}): Keys => {
  const target = /^->(.*)/.exec(String(value))?.[1]
  return {
    Name: `${name}example.com.`,
    Type: type,
    ...routing,
    ...(target === undefined
      ? { TTL: 60, ResourceRecords: [value].flat().map((Value) => ({ Value })) }
      : { AliasTarget: { HostedZoneId: 'Z', DNSName: target, EvaluateTargetHealth: true } }),
  }
}

export const route53 = (
  sets: readonly Keys[],
  checks: readonly Keys[] = [],
  CidrBlocks: readonly Keys[] = [],
): Promise<Imported> => {
  const server = [
    set('', 'SOA', 'ns1.example.net. hostmaster.example.net. 1 7200 900 1209600 60'),
    set('', 'NS', 'ns1.example.net'),
  ]
  const files = {
    sets: { ResourceRecordSets: [...server, ...sets] },
    checks: { HealthChecks: checks },
    blocks: { CidrBlocks },
  }
  const texts = Object.fromEntries(Object.entries(files).map(([name, value]) => [name, JSON.stringify(value)]))
  return imported('route53', texts, { input: 'sets', healthChecks: 'checks', cidrBlocks: 'blocks' })
}
