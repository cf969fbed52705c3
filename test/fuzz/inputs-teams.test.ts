import assert from 'node:assert/strict'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { sign } from '@windrose/answering'
import { storeTeamTexts } from '@windrose/config/teams/pack-team'
import { composeMessage, formatName, formatRr, parseMessage, queryMessage, Rcode, Rtype, readName } from '@windrose/dns'
import { createTable } from '@windrose/fleet'
import { containsAddress, readAddress, readPrefix } from '@windrose/ip'
import { ambientFrom, Exchange, Runtime, respond } from '@windrose/nameserver'
import { buildSnapshot, compileEverything } from '@windrose/snapshot'
import { continueSigning } from '@windrose/snapshot/build-snapshot'
import { realMachine } from '@windrose/system'
import { writeWorld } from '../predictions/world.ts'
import { below, seededRandom } from '../support/mutations.ts'
import {
  ASKED_NAMES,
  drawTeamFiles,
  HOSTS,
  MAIL_FILES,
  PLATFORM_CHANGES,
  PRIVATE,
  platformFiles,
  platformSettings,
} from './team-files.ts'

/** `npm run fuzz` tries thousands; the normal tests only a few. */
const INPUTS = Number(process.env['FUZZ_INPUTS'] ?? 60)
const SEED = Number(process.env['FUZZ_SEED'] ?? 1)
const TIMEOUT_MS = 180_000 + INPUTS * 1000

let folder: string
beforeAll(() => {
  folder = mkdtempSync(join(tmpdir(), 'windrose-teams-'))
  writeWorld(folder)
  const own = { ...platformSettings(), revisions: 'on', health: { local_dir: '.' } }
  for (const [name, text] of Object.entries(platformFiles(own))) writeFileSync(join(folder, name), text)
})
afterAll(() => rmSync(folder, { recursive: true }))

const compile = (files, teams, more = {}) =>
  compileEverything(realMachine, {
    file: join(folder, 'windrose.yaml'),
    revision: { files, teams },
    hosts: HOSTS,
    holdsGuarantees: true,
    ...more,
  })

const fullName = (name) => (name === '@' ? 'gslb.test.' : `${name}.gslb.test.`)
const QUESTIONS = ASKED_NAMES.flatMap(
  (name) =>
    ['A', 'AAAA', 'TXT', 'MX', 'SRV', 'NS', 'SOA'].flatMap((type) =>
      (type === 'A' ? ['5.1.0.0/24', '5.1.128.0/24', '8.1.0.0/24', '2a00:1::/56'] : ['14.1.0.0/24']).map(
        (client, i) => {
          const question = { qname: readName(fullName(name)), qtype: Rtype[type], client: readPrefix(client).prefix }
          const query = queryMessage(question)
          const packet = composeMessage({ ...query, edns: { ...query.edns, dnssecOk: i % 2 === 0 } })
          return { name: formatName(question.qname), text: `${name} ${type} from ${client}`, packet }
        },
      ),
    ),
  // The TXT record of whoami lists the client's class in every map, also in those of teams.
).filter(({ text }) => !text.startsWith('me TXT'))

function responsesOf(compiled) {
  const table = createTable(compiled.configuration)
  const snapshot = buildSnapshot(compiled, table, undefined, continueSigning(compiled, undefined))
  const runtime = new Runtime({ ...ambientFrom(() => 0), sign }, snapshot)
  const exchange = new Exchange(new Uint8Array(0), new Uint8Array(65_535))
  return QUESTIONS.map(({ packet }) => {
    exchange.take(packet)
    exchange.takeTransport(true)
    return Buffer.from(exchange.out.subarray(0, respond(exchange, runtime)))
  })
}

/** Written without the product's own rule. An escaped dot does not end a label. */
const isBelow = (name, above) => name.replaceAll(/\\./g, '_').endsWith(`.${above}`)
const isGranted = ({ names }, name) =>
  names.some((granted) =>
    granted.startsWith('*.')
      ? isBelow(name.toLowerCase(), `${granted.slice(2)}.`)
      : name.toLowerCase() === `${granted}.`,
  )

/** What a response says about names outside a grant. If another owner's CNAME leads into the grant, the rest is the team's. */
function outsideOf(grant, response) {
  const { rcode, answers, authorities, additionals, edns } = parseMessage(response)
  const print = (records) =>
    records.flatMap((record) =>
      record.rtype === Rtype.RRSIG ? `RRSIG of ${formatName(record.owner)}` : formatRr(record),
    )
  const isOutside = ({ owner }) => !isGranted(grant, formatName(owner))
  const entry = answers.findIndex(
    (record) => record.rtype === Rtype.CNAME && isGranted(grant, formatRr(record).split(/\s/).at(-1)),
  )
  if (entry >= 0) return { rcode: 'any', answers: print(answers.slice(0, entry + 1)) }
  // The addresses of the names that MX and SRV records lead to are optional (RFC 2181 section 9).
  return {
    rcode,
    answers: print(answers),
    authorities: print(authorities),
    more: print(additionals.filter(isOutside)),
    edns,
  }
}

/**
 * The one exception is that a team's names exist: those above them are no longer NXDOMAIN, and no wildcard answers below them.
 * Only the team's own apply is refused for taking a name above from a wildcard.
 */
function assertSameOutside(grant, before, after, isSender) {
  for (const [i, { name, text }] of QUESTIONS.entries()) {
    if (before[i].equals(after[i]) || isGranted(grant, name)) continue
    const [was, is] = [before[i], after[i]].map((response) => outsideOf(grant, response))
    const isAbove = (above) => grant.names.some((granted) => isBelow(`${granted}.`, above))
    const isBelowOwn = grant.names.some((granted) => isBelow(name, `${granted}.`))
    const parent = name.slice(name.indexOf('.') + 1)
    const isHidden = isBelowOwn || (!isSender && (isAbove(name) || (parent !== fullName('@') && isAbove(parent))))
    const hadNothing = was.answers.length === 0
    const isExcepted = isHidden ? hadNothing || was.answers[0].includes('wildcard') : isAbove(name) && hadNothing
    // A CNAME into the grant fails as a whole if the team's alias leads back to it.
    const isCircle = was.rcode === 'any' && is.rcode === Rcode.SERVFAIL
    if ((isExcepted || isCircle) && is.answers.length === 0) continue
    assert.deepEqual({ text, ...is }, { text, ...was })
  }
}

function assertProbesGranted(grant, before, after) {
  const known = new Map(before.configuration.probeTargets.map((target) => [target.id, target]))
  const { endpoints, services, probeTargets } = after.configuration
  const others = new Set(before.configuration.services.map(({ name }) => name))
  const own = new Set(endpoints.flatMap(({ service, targets }) => (others.has(services[service].name) ? [] : targets)))
  for (const { id, address, connectTo = address, check } of probeTargets) {
    // A probe that the team shares with another owner must stay that owner's.
    if (known.has(id)) assert.deepEqual({ ...check, name: '' }, { ...known.get(id).check, name: '' })
    if (known.has(id) && !own.has(id)) continue
    const isInside = grant.networks.some((network) =>
      containsAddress(readPrefix(network).prefix, readAddress(connectTo)),
    )
    assert.ok(isInside, `${connectTo} is probed`)
    assert.doesNotMatch(JSON.stringify(check), /cookie\.txt|sourceAddress/)
  }
}

/** Adds the files to the message of a failure. */
async function withFiles(files, judge) {
  try {
    await judge()
  } catch (error) {
    throw new Error(`${error.stack}\n\n${Object.values(files).join('\n')}`)
  }
}

test(
  "a team's files change no answer and no probe outside its grant, or are refused with errors in those files",
  async () => {
    const random = seededRandom(SEED)
    const settings = platformSettings()
    const platform = platformFiles(settings)
    const mail = { files: MAIL_FILES }
    const before = await compile(platform, { mail })
    assert.equal(before.refusal, undefined, JSON.stringify(before.problems))
    const responses = responsesOf(before)
    let accepted = 0
    for (let i = 0; i < INPUTS; i++) {
      const files = drawTeamFiles(random)
      await withFiles(files, async () => {
        const after = await compile(platform, { mail, shop: { files } }, { isSent: true, team: 'shop' })
        if ('refusal' in after) {
          const errors = after.problems.filter(({ severity }) => severity === 'error')
          assert.ok(errors.length > 0, after.refusal)
          // A name that two teams use is an error in the files of both.
          for (const { position, message, ...rest } of errors.filter(
            (error) => !error.message.endsWith('team shop has one with this name'),
          )) {
            assert.ok(position.file.startsWith('team:shop/'), `${position.file}: ${message}`)
            assert.ok(!JSON.stringify([message, rest]).includes(PRIVATE), message)
          }
          return
        }
        accepted++
        assertSameOutside(settings.teams.shop, responses, responsesOf(after), true)
        assertProbesGranted(settings.teams.shop, before, after)
      })
    }
    expect(accepted).toBeGreaterThanOrEqual(Math.floor(INPUTS / 20))
  },
  TIMEOUT_MS,
)

test(
  'the files of an overruled team never make a valid platform fail, and stay within the new grant',
  async () => {
    const random = seededRandom(SEED + 1)
    for (let i = 0; i < INPUTS / 2; i++) {
      const files = storeTeamTexts('shop', drawTeamFiles(random), [])
      // No revision has a name that two teams use.
      if (files === undefined || /\b(mail|smtp):/.test(files['team.yaml'])) continue
      const settings = platformSettings()
      const changes = new Set([0, 1, 2].map(() => PLATFORM_CHANGES[below(random, PLATFORM_CHANGES.length)]))
      const platform = platformFiles(settings, [...changes].flatMap((change) => change(settings) ?? []).join('\n'))
      const mail = { files: MAIL_FILES, isOverruled: true }
      const before = await compile(platform, { mail }, { isSent: true })
      assert.equal(before.refusal, undefined, JSON.stringify(before.problems))
      await withFiles({ ...files, changes: [...changes].join('\n') }, async () => {
        const after = await compile(platform, { mail, shop: { files, isOverruled: true } }, { isSent: true })
        const error = after.problems?.find(({ severity }) => severity === 'error')
        assert.ok(!('refusal' in after), `${after.refusal}: ${error?.position.file}: ${error?.message}`)
        assertSameOutside(settings.teams.shop, responsesOf(before), responsesOf(after), false)
        assertProbesGranted(settings.teams.shop, before, after)
      })
    }
  },
  TIMEOUT_MS,
)
