import { buildRelease, programIn } from '../support/release-build.ts'
import { type Lab, SERVERS } from './lab/lab.ts'
import { type Reader, testHowTo } from './lab/page.ts'

const MACHINES = ['operator', ...SERVERS, 'agent-sin']
const OWN_FILE = '/etc/windrose/windrose.yaml'
const LONDON = 'www.gslb.example.com +subnet=81.2.69.0/24'

async function upgrade(lab: Lab, page: Reader): Promise<void> {
  await lab.on('operator').run('windrose drain fra --reason maintenance')
  for (const name of MACHINES) await lab.installCheckout(name)
  for (const _ of SERVERS) {
    expect(await page.through('windrose upgrade')).toMatch(/from 0\.4\.0.* to 0\.5\.0/)
    await lab.untilAnswered(LONDON, '198.51.100.10')
    await lab.untilAnswered('applied.gslb.example.com TXT', 'once')
  }
  await page.through('restart windrose-agent')
  await lab.untilShown('operator', 'windrose status --all', /^sin\/agent +voting .*0\.5\.0/m)
  await page.through('systemctl reload')
}

/** Leaves a token, a list of endpoints and a drain as this release stores them. */
async function useThisRelease(lab: Lab): Promise<void> {
  await lab.on('ns1').run('windrose keys token reader --role read > reader.token')
  await lab.on('operator').run(`windrose endpoint add web/iad/198.51.100.11 &&
    windrose drain web/iad/198.51.100.10 --reason repair --outage web --for 1h`)
}

async function goBack(lab: Lab, page: Reader, removeNewKeys: () => void): Promise<void> {
  for (const name of MACHINES) await lab.on(name).run(`ln -sf ${programIn('/run/lab/earlier')} /run/lab/bin/windrose`)
  removeNewKeys()
  expect((await page.through('windrose upgrade')).match(/from 0\.5\.0.*? to 0\.4\.0/g)).toHaveLength(SERVERS.length)
  await page.through('restart windrose-agent')
  await lab.untilShown('ns1', 'windrose status --all --token-file reader.token', /^sin\/agent +voting .*0\.4\.0/m)
  await page.through('windrose status')
  expect((await lab.on('operator').shell('windrose rollback --reason test --yes')).output).toContain('when_unreliable')
  await lab.untilAnswered(LONDON, '198.51.100.11')
  await lab.untilAnswered('applied.gslb.example.com TXT', 'once')
}

testHowTo(
  'upgrade',
  async (lab, page) => {
    for (const name of MACHINES) await lab.installRelease(name, buildRelease('7faabb54'))
    await lab.startFleet()
    const files = Object.entries({ operator: 'gslb/gslb.yaml', ns1: OWN_FILE, ns2: OWN_FILE })
    const originals = files.map(([name, file]) => ({ name, file, text: lab.on(name).read(file) }))
    await upgrade(lab, page)
    await useThisRelease(lab)
    await goBack(lab, page, () => {
      for (const { name, file, text } of originals) lab.on(name).write(file, text)
    })
    // A fire in the company's lab relies on this.
    await lab.on('ns1').run('systemctl kill --signal=KILL windrose')
    await lab.untilShown('ns1', 'pgrep -f " [s]erve " || echo gone', /^gone/)
  },
  { hasFleet: false, warmUp: true },
)
