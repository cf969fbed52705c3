import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { ROOT } from '../source-files.ts'
import { buildRelease, programIn } from '../support/release-build.ts'
import { type Lab, SERVERS } from './lab/lab.ts'
import { type Reader, testHowTo } from './lab/page.ts'

const MACHINES = ['operator', ...SERVERS, 'agent-sin']
const VERSION = JSON.parse(readFileSync(join(ROOT, 'package.json'), 'utf8')).version
const LONDON = 'www.gslb.example.com +subnet=81.2.69.0/24'

const votingAgent = (version: string) => new RegExp(`^sin/agent +voting .*${version}`, 'm')

async function upgrade(lab: Lab, page: Reader, earlier: string): Promise<void> {
  await lab.on('operator').run('windrose drain fra --reason maintenance')
  for (const name of MACHINES) await lab.installCheckout(name)
  for (const _ of SERVERS) {
    expect(await page.through('windrose upgrade')).toMatch(new RegExp(`from ${earlier}.* to ${VERSION}`))
    await lab.untilAnswered(LONDON, '198.51.100.10')
    await lab.untilAnswered('applied.gslb.example.com TXT', 'once')
  }
  await page.through('restart windrose-agent')
  await lab.untilShown('operator', 'windrose status --all', votingAgent(VERSION))
  await page.through('windrose apply')
}

/** Leaves a token, a list of endpoints and a drain as this release stores them. */
async function useThisRelease(lab: Lab): Promise<void> {
  await lab.on('ns1').run('windrose keys token reader --role read > reader.token')
  await lab.on('operator').run(`windrose endpoint add web/iad/198.51.100.11 &&
    windrose drain web/iad/198.51.100.10 --reason repair --outage web --for 1h`)
}

async function goBack(lab: Lab, page: Reader, earlier: string): Promise<void> {
  for (const name of MACHINES) await lab.on(name).run(`ln -sf ${programIn('/run/lab/earlier')} /run/lab/bin/windrose`)
  expect(
    (await page.through('windrose upgrade')).match(new RegExp(`from ${VERSION}.*? to ${earlier}`, 'g')),
  ).toHaveLength(SERVERS.length)
  await page.through('restart windrose-agent')
  await lab.untilShown('ns1', 'windrose status --all --token-file reader.token', votingAgent(earlier))
  await page.through('windrose status')
  expect((await lab.on('operator').shell('windrose rollback --reason test --yes')).output).toContain('check_defaults')
  await lab.untilAnswered(LONDON, '198.51.100.11')
  await lab.untilAnswered('applied.gslb.example.com TXT', 'once')
}

describe.each([
  ['0.6.0', '749c1a34'],
  ['0.5.0', '937e9205'],
  ['0.4.0', '7faabb54'],
])('from %s and back', (earlier, commit) => {
  testHowTo(
    'upgrade',
    async (lab, page) => {
      for (const name of MACHINES) await lab.installRelease(name, buildRelease(commit))
      await lab.startFleet()
      const withoutNewKeys = lab.on('operator').read('gslb/gslb.yaml')
      await upgrade(lab, page, earlier)
      await useThisRelease(lab)
      lab.on('operator').write('gslb/gslb.yaml', withoutNewKeys)
      await goBack(lab, page, earlier)
      // A fire in the company's lab relies on this.
      await lab.on('ns1').run('systemctl kill --signal=KILL windrose')
      await lab.untilShown('ns1', 'pgrep -f " [s]erve " || echo gone', /^gone/)
    },
    { hasFleet: false, warmUp: true },
  )
})
