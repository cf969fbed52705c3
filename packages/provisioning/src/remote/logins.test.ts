import { randomBytes } from 'node:crypto'
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { PassThrough } from 'node:stream'
import { withSurroundings } from '@windrose/terminal'
import { capture } from '../../../terminal/src/testing/capture.ts'
import { offerPackage } from './debian-package.ts'
import { withLogins } from './logins.ts'
import { ReplyMark, SshSession } from './ssh-session.ts'

const dir = mkdtempSync(join(tmpdir(), 'windrose-ssh-'))
afterAll(() => rmSync(dir, { recursive: true }))

const LOG_IN = `for word; do to=$last last=$word; done; echo "$to $last" >> ${dir}/logins; echo Welcome
case $to in root@*) export USER_ID=0 ;; esac; export TO=$to; exec "$last"`
const AS_USER = { id: `echo \${USER_ID:-1000}` }
/** Like sudo, it reads no more than the line of the password. That is "right", and on ns3 "other". */
const SUDO = `[ $1 != -n ] || { echo sudo: a password is required >&2; exit 1; }
wanted=right; [ $TO != ns3 ] || wanted=other
for try in 1 2 3; do
  printf %s "$3" >&2; read -r password || exit 1
  [ "$password" != $wanted ] || { shift 3; USER_ID=0 exec "$@"; }
  echo $TO >> ${dir}/slips
done; echo sudo: 3 incorrect password attempts >&2; exit 1`

/** Scripts stand in for these programs, and the machine is this one. `answers` are typed at the questions. */
async function withMachine(programs, work, answers = undefined) {
  const bin = mkdtempSync(join(dir, 'bin-'))
  for (const name of ['logins', 'slips']) writeFileSync(join(dir, name), '')
  const all = { ssh: LOG_IN, id: 'echo 0', flock: 'shift 6; exec "$@"', sudo: 'exit 1', ...programs }
  for (const [name, script] of Object.entries(all))
    if (script !== undefined) writeFileSync(join(bin, name), `#!/bin/sh\n${script}`, { mode: 0o755 })
  const stdin = Object.assign(new PassThrough(), { isTTY: answers !== undefined })
  const [given, shown] = capture({ stdin, env: { PATH: all.ssh === undefined ? bin : `${bin}:/usr/bin:/bin` } })
  const write = given.stderr.write.bind(given.stderr)
  given.stderr.write = (text) => {
    if (text.startsWith('Password')) setImmediate(() => stdin.write(`${answers.shift()}\r`))
    return write(text)
  }
  const result = await withSurroundings(given, () => withLogins(work))
  const lines = (name) => readFileSync(join(dir, name), 'utf8').split('\n').slice(0, -1)
  return { result, shown: shown.output, logins: lines('logins'), slips: lines('slips') }
}

const userOn = async (logins, host) => String(await (await logins.open([host])).read('id -u')).trim()

test.each([
  ['leads ns1 to a lost machine', { ssh: 'echo hostname 127.0.0.9' }, ['127.0.0.9']],
  ['run this on a terminal', { id: 'echo 1000', sudo: SUDO }, []],
  ['Give it a "Host ns1"', { ssh: 'echo Could not resolve hostname >&2; exit 255' }, []],
  ['another sync still runs', { flock: 'exit 75' }, []],
  ['"ssh ns1" failed:\n  this account has no shell', { ssh: 'echo this account has no shell' }, []],
  ['has no ssh', { ssh: undefined }, []],
])('a login fails with "%s"', async (message, programs, forbidden) => {
  const work = async (logins) => (await logins.open(['ns1'], forbidden)).read('true')
  await expect(withMachine(programs, work)).rejects.toMatchObject({
    code: 3,
    message: expect.stringContaining(message),
  })
})

test('all scripts of a machine use one login, whose shell gets a single word', async () => {
  const input = randomBytes(300_000)
  const { result, logins } = await withMachine({}, async (logins) => {
    const shell = await logins.open(['ns1'])
    const again = await logins.open(['ns1'])
    return Promise.all([
      shell.read('cat', input),
      again.read("echo 'it'\\''s \\'", Buffer.from('echo left over\n'.repeat(20_000))).then(String),
      shell.change('echo one; echo two >&2'),
      shell.change('echo why; exit 4').catch(({ message, code }) => [code, message]),
      shell.read('true').then(String),
    ])
  })
  expect(result[0].equals(input)).toBe(true)
  expect(result.slice(1)).toEqual(["it's \\\n", '\n  one\n  two', [1, 'a command ended with 4:\n  why'], ''])
  expect(logins).toEqual(['ns1 sh'])
})

test('after a lost connection, the next script logs in again', async () => {
  const { result, logins } = await withMachine({ ssh: `export LOGIN=$$\n${LOG_IN}` }, async (logins) => {
    const shell = await logins.open(['ns1'])
    return [await shell.read('kill $LOGIN').catch(({ code }) => code), String(await shell.read('echo back'))]
  })
  expect([result, logins.length]).toEqual([[3, 'back\n'], 2])
})

test.each([
  ['once for all machines', ['ns1', 'ns2'], ['right'], []],
  ['again after a slip, which only one machine sees', ['ns1', 'ns2'], ['rihgt', 'right'], [expect.any(String)]],
  ['again for a machine with another one', ['ns1', 'ns3'], ['right', 'other'], ['ns3']],
])("the user is asked for sudo's password %s", async (_, hosts, answers, expectedSlips) => {
  const work = async (logins) => {
    if (hosts.includes('ns3')) await logins.open(['ns1'])
    return Promise.all(hosts.map((host) => userOn(logins, host)))
  }
  const { result, shown, logins, slips } = await withMachine({ ...AS_USER, sudo: SUDO }, work, [...answers])
  expect([result, logins.length, slips]).toEqual([['0', '0'], 2, expectedSlips])
  expect(shown.match(/Password for sudo/g)).toHaveLength(answers.length)
  expect(shown).not.toMatch(/right|other/)
})

test.each([
  ['without a terminal', undefined],
  ['with an empty password', ['']],
])('%s, a user whose sudo wants a password logs in as root', async (_, answers) => {
  const work = async (logins) => [await userOn(logins, 'ns1'), await userOn(logins, 'ns2')]
  const { result, logins, slips } = await withMachine({ ...AS_USER, sudo: SUDO }, work, answers)
  expect([result, logins, slips]).toEqual([['0', '0'], ['ns1 sh', 'root@ns1 sh', 'ns2 sh', 'root@ns2 sh'], []])
})

test('three wrong passwords end the login with the words of sudo', async () => {
  const work = (logins) => logins.open(['admin@ns1'])
  await expect(withMachine({ ...AS_USER, sudo: SUDO }, work, ['a', 'b', 'c'])).rejects.toThrow('3 incorrect password')
})

test.each([
  ['it needs the package for arm64, not amd64', 'upgrade windrose amd64 2 arm64 installed 1'],
  ['the package is bind9, not windrose', 'upgrade bind9 amd64 2 amd64'],
])('a machine with a talkative login refuses a package: %s', async (problem, said) => {
  const work = async (logins) => offerPackage(await logins.open(['ns1']), Buffer.of())
  expect((await withMachine({ flock: `echo ${said}` }, work)).result).toMatchObject({ problem })
})

test.each([
  ['ns1', '127.0.0.9', 22, '-oHostName=127.0.0.10 -oHostKeyAlias=127.0.0.9 -- ns1'],
  ['ns1', '127.0.0.9', 2222, '-oHostName=127.0.0.10 -oHostKeyAlias=[127.0.0.9]:2222 -- ns1'],
  ['ns1', '127.0.0.10', 22, 'none -oHostKeyAlias=127.0.0.9 -- ns1'],
  ['127.0.0.10', '127.0.0.10', 22, '-oHostName=127.0.0.10 -oHostKeyAlias=127.0.0.9 -- 127.0.0.9'],
])('after a move, %s with the HostName %s and port %i is reached by "%s"', async (host, name, port, words) => {
  const ssh = `case "$*" in
    -G*) echo hostname ${name}; echo port ${port}; exit ;;
    *'${words} sh') exec sh ;;
  esac; echo Host key verification failed >&2; exit 255`
  const open = (logins) => logins.open([host], [], { '127.0.0.9': '127.0.0.10' })
  const { result } = await withMachine({ ssh }, async (logins) => String(await (await open(logins)).read('id -u')))
  expect(result).toBe('0\n')
})

test('a session whose machine stays silent ends at its limit', async () => {
  const { result } = await withMachine({ ssh: 'exec sleep 60' }, () =>
    new SshSession([]).exchange('', new ReplyMark(), 0.001),
  )
  expect([result.word, String(result.output)]).toEqual([undefined, expect.stringContaining('no reply within')])
})
