import { readFileSync } from 'node:fs'
import { formatRdata, Rtype, readName } from '@windrose/dns'
import { createTable } from '@windrose/fleet'
import { evaluateRule, TargetState } from '@windrose/health'
import { readAddress, readPrefix } from '@windrose/ip'
import { composeQuestion, DryRun } from '@windrose/nameserver'
import { buildSnapshot, compileEverything, withAliases } from '@windrose/snapshot'
import { aliasNames } from '@windrose/snapshot/alias/alias-names'
import { changeRow, DOWN, UP } from '@windrose/steering'
import { realMachine } from '@windrose/system'
import { addressAt, SITE_NAMES, siteOf, ZONE } from './world.ts'

/*
 * What a server answers once it has read its sources, resolved its aliases and checked its endpoints. Nothing leaves the process.
 */

/** The site of an address or of a name such as `fra.cloud.test`. */
export function siteOfTarget(target) {
  return SITE_NAMES.find((site) => target.includes(`${site}.cloud.test`)) ?? siteOf(target)
}

/** Stands for the readers of files and SRV names. */
export async function readSource({ kind, file, labels, name }) {
  if (kind === 'srv') return { endpoints: [{ address: addressAt(siteOfTarget(name), 'ipv4', 210) }] }
  const groups = JSON.parse(readFileSync(file, 'utf8')).filter((group) =>
    Object.entries(labels).every(([label, value]) => group.labels[label] === value),
  )
  return { endpoints: groups.flatMap(({ targets }) => targets).map((target) => ({ address: target.split(':')[0] })) }
}

/** The serial of a zone with secondaries comes from the clock. */
const NOW = Date.now()
const MACHINE = { ...realMachine, clock: { ...realMachine.clock, wallMs: () => NOW } }

/** Undefined if the configuration is refused. */
export async function openConfiguration(files) {
  const read = await compileEverything(MACHINE, { ...files, isBaseline: true })
  if ('refusal' in read) return undefined
  const added = []
  for (const declared of read.configuration.declaredSources.values()) {
    const { service, site, source } = declared
    for (const endpoint of (await readSource(declared)).endpoints) added.push({ service, site, source, ...endpoint })
  }
  const aliases = new Map(
    aliasNames(read.configuration, read.zones).map(({ key, text, subnet }) => {
      const address = addressAt(siteOfTarget(text), 'ipv4', subnet === undefined ? 220 : 221)
      return [key, { ipv4: [readAddress(address)], ipv6: [], ttl: 60 }]
    }),
  )
  return { compiled: withAliases(read, aliases, added), aliases, added }
}

/** The state while the probes of some addresses fail. */
export function stateUnder({ compiled, aliases, added }, isLost) {
  const { probeTargets, endpoints } = compiled.configuration
  const targets = [...probeTargets, ...endpoints.flatMap(({ probes = [] }) => probes)]
  const states = new Map(targets.map(({ id, address }) => [id, isLost(address) ? TargetState.down : TargetState.up]))
  const table = createTable(compiled.configuration)
  const { health } = table
  for (const { endpoint, rule } of endpoints) {
    const isDown = evaluateRule(rule, ({ target }) => states.get(target)) === TargetState.down
    changeRow(health, endpoint.index, () => (isDown ? DOWN : UP))
  }
  const present = { compiled, aliases, added, health, overrides: [], nowMs: NOW }
  return { present, states, dryRun: new DryRun(buildSnapshot(compiled, table, aliases)) }
}

/** The responses of `respond` to a client, each with its share. By default its resolver is in its own network. */
export function ask(dryRun, label, type, client, resolver = client.split('/')[0]) {
  const qname = readName(label === '@' ? `${ZONE}.` : `${label.replace('*', 'any')}.${ZONE}.`)
  const question = { qname, qtype: Rtype[type], client: readPrefix(client).prefix, resolver: readAddress(resolver) }
  return dryRun.likelyAnswers(composeQuestion(question))
}

/** The share of a client's queries that each site gets behind a resolver that shuffles; `null` for those without an address. */
export function sitesOf(answers) {
  const shares = new Map()
  for (const { share, response } of answers) {
    // The records behind a CNAME are no choice of their own.
    const choices = response.answers.filter(({ rtype }, _, [first]) => rtype === first.rtype)
    const sites =
      choices.length === 0 ? [null] : choices.map(({ rtype, rdata }) => siteOfTarget(formatRdata(rtype, rdata)))
    for (const site of sites) shares.set(site, (shares.get(site) ?? 0) + share / sites.length)
  }
  return shares
}
