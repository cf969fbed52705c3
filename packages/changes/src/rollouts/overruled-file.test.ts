import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { packRevision } from '@windrose/config'
import { Lifecycle } from '@windrose/core'
import { compileFirst, startFeatures, withSavedState } from '@windrose/server'
import { openApi } from '@windrose/server/testing/control-api'
import { PatientClock } from '@windrose/server/testing/patient-clock'
import { CONFIG, openFixture } from '@windrose/server/testing/server'
import { Verdict } from '@windrose/steering'

const OWN = `${CONFIG}revisions: on\n`
const withTtl = (text, ttl) => text.replace('ttl: 60s', `ttl: ${ttl}s`)
let first
let server
let clock
let head

beforeEach(async () => {
  clock = new PatientClock()
  first = await openFixture(OWN, { clock, host: { compression: clock.compression } })
  server = first
  for (const address of ['192.0.2.1', '2001:db8::1', '192.0.2.2']) await first.report(address, Verdict.up)
  first.lifecycle.run()
  head = null
  await apply(61)
})
afterEach(async () => {
  await server.lifecycle.stop()
  await first.close()
})

/** Lets the server finish what it has begun to compile. */
async function settle() {
  await clock.advance(3000)
  await server.loader.reloader.readOwnFile()
  await clock.advance(1000)
}

async function apply(ttl) {
  const api = await openApi(server)
  const file = join(first.directory, 'new.yaml')
  writeFileSync(file, withTtl(OWN, ttl))
  const { files } = await packRevision(file)
  head = (await api.post('/api/v1/rollouts', { files, parent: head })).json().id
  await clock.until(() => server.rollouts.list().settled)
  await api.close()
  await server.rollouts.flush()
  await settle()
}

async function restartWith(text) {
  await server.lifecycle.stop()
  first.writeConfig(text)
  const { host, log, self, configFile } = first
  const compiled = await withSavedState(await compileFirst({ host, log, configFile }), { host, log, configFile })
  const lifecycle = new Lifecycle(clock, true)
  const { run, features } = startFeatures({ host: { ...host, clock }, lifecycle, log, self, compiled, configFile })
  server = { ...run.server, ...features }
  server.readiness.done('answering')
  lifecycle.run()
  await settle()
}

const tickets = () =>
  server.fleet.problems.listNotes('sent').flatMap(({ kind, message }) => (kind === 'file_overruled' ? message : []))

test('a file that changes under a revision is a note and a ticket, also after further restarts, until the next rollout', async () => {
  await restartWith(withTtl(OWN, 62))
  expect(tickets()).toEqual([expect.stringMatching(/windrose.yaml of fra\/ns1 has changed, but the applied revision/)])
  await restartWith(withTtl(OWN, 62))
  expect(tickets()).toHaveLength(1)
  await apply(63)
  expect(tickets()).toEqual([])
  await restartWith(withTtl(OWN, 62))
  expect(tickets()).toEqual([])
})

test.each([
  ['is unchanged', OWN],
  ['has a new comment and a new machine setting', `${OWN}# a comment\nlog: { level: warn }\n`],
  ['has been changed to the revision', withTtl(OWN, 61)],
  ['turns revisions off', withTtl(CONFIG, 62)],
])('there is no note if the file %s', async (_, text) => {
  await restartWith(text)
  expect(tickets()).toEqual([])
})

test('the note ends with a reload of a file that has the settings of the revision', async () => {
  await restartWith(withTtl(OWN, 62))
  first.writeConfig(withTtl(OWN, 61))
  await server.loader.reloader.reload('SIGHUP')
  await settle()
  expect(tickets()).toEqual([])
})
