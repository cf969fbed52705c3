import { chmodSync, existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { CommandCheck, ProbeResult } from '@windrose/health'
import { runProbe } from '../testing/served.ts'

let directory: string
beforeAll(() => {
  directory = mkdtempSync(join(tmpdir(), 'windrose-command-'))
})
afterAll(() => rmSync(directory, { recursive: true, force: true }))

/** Runs a shell script as the check's program. */
function run(script: string, change: Partial<CommandCheck> = {}, address = '127.0.0.1', signal?: AbortSignal) {
  const argv = ['/bin/sh', '-c', script] as const
  return runProbe({ type: 'command', argv, env: [], ...change }, address, signal)
}

/** A script that ends too late. It gets enough time to write a file first. */
async function runOutOfTime(script: string, file: string): Promise<ProbeResult> {
  for (let timeoutMs = 100; ; timeoutMs *= 4) {
    const result = await run(script, { timeoutMs })
    if (existsSync(file) && readFileSync(file, 'utf8').endsWith('\n')) return result
  }
}

async function until(happened: () => boolean): Promise<void> {
  const deadline = Date.now() + 50_000
  while (!happened()) {
    if (Date.now() > deadline) throw new Error('nothing happened within 50 s')
    await new Promise((resolve) => setTimeout(resolve, 5))
  }
}

function isAlive(pid: number): boolean {
  try {
    // A zombie process that was not reaped yet counts as dead.
    return !/^State:\s+Z/m.test(readFileSync(`/proc/${pid}/status`, 'utf8'))
  } catch {
    return false
  }
}

describe('a command check', () => {
  test.each([
    [0, { outcome: 'success', degraded: false }],
    [1, { outcome: 'success', degraded: true }],
    [2, { outcome: 'failure', degraded: false }],
    [3, { outcome: 'inconclusive', degraded: false }],
    [127, { outcome: 'inconclusive', degraded: false }],
  ])(
    'a command check that ends with %i gives %j, with the first line of its output as the reason',
    async (code, expected) => {
      expect(await run(`echo 'DISK so full | /=93%'; echo more; exit ${code}`)).toMatchObject({
        ...expected,
        reason: 'DISK so full',
      })
      expect(await run(`exit ${code}`)).toMatchObject({ ...expected, reason: `exit code ${code}` })
    },
  )

  test('a command check that is ended by a signal is inconclusive', async () => {
    expect(await run('kill -SEGV $$')).toMatchObject({ outcome: 'inconclusive', reason: 'killed by SIGSEGV' })
  })

  test('passes address, endpoint and port to the program, and only the allowed environment variables', async () => {
    process.env['WINDROSE_TEST_ALLOWED'] = 'yes'
    process.env['WINDROSE_TEST_SECRET'] = 'no'
    const file = join(directory, 'environment')
    const change = { env: ['WINDROSE_TEST_ALLOWED', 'WINDROSE_TEST_ABSENT'], port: 8080 }
    await run(`env > ${file}`, change, 'origin.test')
    const environment = readFileSync(file, 'utf8').trim().split('\n')
    // Ignore the variables that sh itself adds.
    expect(environment.filter((line) => !/^(PWD|SHLVL|_|OLDPWD)=/.test(line)).sort()).toEqual([
      'PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin',
      'WINDROSE_ADDRESS=127.0.0.1',
      'WINDROSE_ENDPOINT=origin.test',
      'WINDROSE_PORT=8080',
      'WINDROSE_TEST_ALLOWED=yes',
    ])
    expect(await run('env | grep -c WINDROSE_PORT; true', {}, '::1')).toMatchObject({ reason: '0' })
    expect(await run('echo $WINDROSE_ADDRESS', {}, '::1')).toMatchObject({ reason: '::1' })
  })

  test('passes arguments unchanged, without a shell', async () => {
    const program = join(directory, 'say')
    writeFileSync(program, '#!/bin/sh\necho "$#:$1"\n')
    chmodSync(program, 0o755)
    const argv = [program, '$(id); "x" *'] as const
    expect(await runProbe({ type: 'command', argv, env: [] })).toMatchObject({ reason: '1:$(id); "x" *' })
  })

  test('uses the first line of the output as the reason, without control characters and with limited length', async () => {
    expect(await run("printf '\\033[31mred\\007\\ttext\\r\\nmore'")).toMatchObject({ reason: '[31mred text' })
    const { reason } = await run("head -c 100000 /dev/zero | tr '\\0' x")
    expect(reason).toBe(`${'x'.repeat(159)}\u2026`)
  })

  test('a command check does not block a program that writes more output than is kept', async () => {
    expect(await run('head -c 1000000 /dev/zero; head -c 1000000 /dev/zero >&2; exit 2')).toMatchObject({
      outcome: 'failure',
    })
  })

  test('a command check that takes too long fails, and its whole process group is ended', async () => {
    const pids = join(directory, 'pids')
    expect(await runOutOfTime(`sleep 1000 & echo $$ $! > ${pids}; wait`, pids)).toMatchObject({
      outcome: 'failure',
      reason: expect.stringMatching(/^the command did not exit within \d+ ms$/),
    })
    const [shell, sleep] = readFileSync(pids, 'utf8').split(' ').map(Number)
    await until(() => !isAlive(shell!) && !isAlive(sleep!))
  })

  test('a command check that ignores SIGTERM is killed', async () => {
    const pid = join(directory, 'pid')
    const script = `trap 'echo caught > ${pid}.term' TERM; echo $$ > ${pid}; while :; do sleep 0.05; done`
    expect(await runOutOfTime(script, pid)).toMatchObject({ outcome: 'failure' })
    const stubborn = Number(readFileSync(pid, 'utf8'))
    await until(() => existsSync(`${pid}.term`))
    expect(isAlive(stubborn)).toBe(true)
    await until(() => !isAlive(stubborn))
  })

  test('ends processes that its program left running', async () => {
    const pid = join(directory, 'left')
    expect(await run(`sleep 1000 >/dev/null 2>&1 & echo $! > ${pid}; echo fine`)).toMatchObject({
      outcome: 'success',
      reason: 'fine',
    })
    const left = Number(readFileSync(pid, 'utf8'))
    await until(() => !isAlive(left))
  })

  test('ends when it is aborted', async () => {
    const pid = join(directory, 'stopped')
    const abort = new AbortController()
    const running = run(`echo $$ > ${pid}; exec sleep 1000`, {}, '127.0.0.1', abort.signal)
    await until(() => existsSync(pid) && readFileSync(pid, 'utf8') !== '')
    abort.abort()
    expect(await running).toMatchObject({ outcome: 'inconclusive', reason: 'the prober is stopping' })
    await until(() => !isAlive(Number(readFileSync(pid, 'utf8'))))
  })

  test.each([
    ['/nowhere/check_it', '/nowhere/check_it cannot be started: no such program'],
    ['/etc/passwd', '/etc/passwd cannot be started: permission denied'],
    ['a\0b', expect.stringMatching(/^cannot run the probe: /)],
  ])('a command check is inconclusive if its program %j cannot be started', async (program, reason) => {
    expect(await runProbe({ type: 'command', argv: [program], env: [] })).toMatchObject({
      outcome: 'inconclusive',
      reason,
    })
  })
})
