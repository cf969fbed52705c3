import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { SimulationBody } from '@windrose/api'
import { dig } from '../support/dig.ts'
import { windrose } from '../support/processes.ts'
import { startServer, type TestServer } from '../support/server.ts'
import { ASHBURN, FRANKFURT, LONDON, THREE_SITES, WITH_COUNTRIES } from '../support/zone.ts'

describe('what-if commands with a running server', () => {
  let server: TestServer
  const path = (file: string): string => join(server.folder, file)

  beforeAll(async () => {
    server = await startServer(WITH_COUNTRIES)
    writeFileSync(path('queries'), 'www.gslb.example A 81.2.69.0/24\nwww.gslb.example A 8.8.8.0/24\n')
    const own = readFileSync(path('windrose.yaml'), 'utf8').replace(THREE_SITES, '')
    writeFileSync(path('candidate.yaml'), own + THREE_SITES.replace(FRANKFURT, '192.0.2.11'))
  })
  afterAll(async () => {
    expect(await server.stop()).toBe(0)
  })

  const simulate = async (...args: string[]): Promise<SimulationBody> => {
    const { code, output } = await server.verb('simulate', '--json', ...args)
    expect(code).toBe(0)
    return JSON.parse(output) as SimulationBody
  }
  const shares = (body: SimulationBody, when: 'before' | 'after') => body.services[0]!.ipv4[when]

  test('a drain has the simulated effect, for all clients and for a single one', async () => {
    const foreseen = await simulate('--drain', 'fra')
    const britain = foreseen.services[0]!.countries.find(({ country }) => country === 'GB')!
    expect(britain.ipv4.moves).toEqual([{ from: 'fra', to: 'iad', share: expect.closeTo(1, 4) }])
    const ask = async () => (await dig('127.0.0.1', server.port, 'www.gslb.example', `+subnet=${LONDON}`)).answer.join()
    expect(await ask()).toContain(FRANKFURT)
    expect((await server.verb('drain', 'fra', '--reason', 'test')).code).toBe(0)
    expect(await ask()).toContain(ASHBURN)
    expect(shares(await simulate(), 'before')).toEqual(shares(foreseen, 'after'))
    expect((await server.verb('override', 'clear', 'fra')).code).toBe(0)
  })

  test('the text shows sites, moves and countries, pictures are self-contained, and a configuration file gives the same result', async () => {
    const pictures = ['--html', path('a.html'), '--svg', path('a.svg')]
    const { code, output } = await server.verb('simulate', '--kill', 'fra', '--queries', path('queries'), ...pictures)
    expect(code).toBe(0)
    expect(output).not.toContain('Add --queries')
    for (const line of [/^kill fra$/m, /^fra -> iad +[\d.]+ % +2\d\.\d %/m, /^GB .* fra -> iad$/m, /^fra +1 +0$/m]) {
      expect(output).toMatch(line)
    }
    for (const file of ['a.html', 'a.svg']) {
      const text = readFileSync(path(file), 'utf8')
      expect(text).toContain('United Kingdom (GB)')
      expect(text).not.toMatch(/<script|<link|<img|@import|url\((?!#)|(?:src|(?<!<a )href)="(?!#)/)
      expect(text).toContain('<a href="https://db-ip.com">')
    }
    const file = await server.verb('simulate', '--kill', 'fra', '--current', path('windrose.yaml'))
    expect(file.output).toContain('every endpoint up')
    expect(/^fra -> iad.*$/m.exec(file.output)![0].split(/ +/)[3]).toBe(
      /^fra -> iad.*$/m.exec(output)![0].split(/ +/)[3],
    )
  })

  test('a replay exits with 1 and the changes, or with 0 if nothing changes', async () => {
    const changed = await server.verb('replay', path('queries'), '--candidate', path('candidate.yaml'))
    expect(changed.code).toBe(1)
    expect(changed.output).toContain('1 of 2 queries get a different answer: records 1')
    expect(changed.output).toMatch(/records {2}192\.0\.2\.10 -> 192\.0\.2\.11/)
    const same = await server.verb('replay', path('queries'), '--candidate', path('windrose.yaml'))
    expect([same.code, same.output]).toEqual([0, expect.stringContaining('0 of 2 queries get a different answer')])
    const args = ['--candidate', path('candidate.yaml'), '--current', path('windrose.yaml'), '--json']
    const files = await server.verb('replay', path('queries'), ...args)
    expect(files.code).toBe(1)
    expect(files.output).toContain('"verdicts": "all up"')
  })

  test.each([
    [['replay'], '0 of 1 queries get a different answer'],
    [['simulate', '--queries'], '1 unreadable lines'],
  ])('%j prints its result, and exits with 1 if it has left out a line', async (verb, result) => {
    writeFileSync(path('partly'), 'www.gslb.example A\nwww..x A\n')
    const { code, output } = await server.verb(...verb, path('partly'), '--candidate', path('windrose.yaml'))
    expect([code, output]).toEqual([1, expect.stringContaining(result)])
    expect(output).toMatch(/^\S+\/partly:2: invalid name "www\.\.x".*\nthe result is incomplete/m)
  })

  test('a replay without a usable query fails: it has compared nothing', async () => {
    writeFileSync(path('unusable'), 'www..x A\n')
    const { code, output } = await server.verb('replay', path('unusable'), '--candidate', path('candidate.yaml'))
    expect([code, output]).toEqual([1, expect.stringContaining('unusable has no usable query: nothing was compared')])
  })

  test('a replay whose names are in no zone warns, prints its JSON and exits with 0', async () => {
    writeFileSync(path('foreign'), 'name,type\r\nwww.elsewhere.test,A\r\n')
    const { code, output } = await server.verb(
      'replay',
      path('foreign'),
      '--candidate',
      path('candidate.yaml'),
      '--json',
    )
    expect([code, output]).toEqual([0, expect.stringMatching(/^warning: no query in .* is for a name in your zones$/m)])
    expect(JSON.parse(/^\{.*\}$/ms.exec(output)![0])).toMatchObject({ queries: 1, outside: 1, changed: 0 })
  })

  test('clients get answers during a simulation', async () => {
    let isMade = false
    const made = server.verb('simulate', '--kill', 'fra').then(({ code }) => {
      isMade = true
      return code
    })
    do {
      const { answer } = await dig('127.0.0.1', server.port, 'www.gslb.example', `+subnet=${LONDON}`)
      expect(answer.join()).toContain(FRANKFURT)
    } while (!isMade)
    expect(await made).toBe(0)
  })

  test.each<[string[], number, string]>([
    [['simulate', '--set', 'fra'], 2, 'expected PATTERN=up'],
    [['simulate', '--type', 'MX'], 2, 'Allowed choices are A, AAAA'],
    [['simulate', '--kill', 'frq'], 1, 'did you mean "fra"?'],
    [['simulate', '--candidate', 'nowhere.yaml'], 1, 'the configuration has 1 error'],
    [['simulate', '--current', 'nowhere.yaml'], 1, 'the configuration has 1 error'],
    [['simulate', '--queries', 'nowhere'], 3, 'cannot read nowhere (ENOENT)'],
    [['replay', 'nowhere'], 3, 'cannot read nowhere (ENOENT)'],
  ])('%j ends with %i', async (args, code, sentence) => {
    const result = await server.verb(...args)
    expect([result.code, result.output]).toEqual([code, expect.stringContaining(sentence)])
  })
})

test('without a server the error explains how to work without one', async () => {
  const nobody = ['--api', 'http://127.0.0.1:9']
  const simulated = await windrose('simulate', ...nobody)
  expect([simulated.code, simulated.output]).toEqual([3, expect.stringContaining('--current FILE')])
  const replayed = await windrose('replay', __filename, ...nobody)
  expect([replayed.code, replayed.output]).toEqual([3, expect.stringContaining('--current FILE')])
})
