import { buildRelease, LAST_RELEASE, programIn } from '../support/release-build.ts'
import { SERVERS } from './lab/lab.ts'
import { testHowTo } from './lab/page.ts'

const MACHINES = ['operator', ...SERVERS, 'agent-sin']
const LONDON = 'www.gslb.example.com +subnet=81.2.69.0/24'

testHowTo(
  'upgrade',
  async (lab, page) => {
    for (const name of MACHINES) await lab.installRelease(name, buildRelease(LAST_RELEASE))
    await lab.startFleet()
    await lab.on('operator').run('windrose drain fra --reason maintenance')
    for (const name of MACHINES) await lab.installCheckout(name)
    for (const _ of SERVERS) {
      expect(await page.through('windrose upgrade')).toMatch(new RegExp(`from .*${LAST_RELEASE}.* to `))
      await lab.untilAnswered(LONDON, '198.51.100.10')
      await lab.untilAnswered('applied.gslb.example.com TXT', 'once')
    }
    await page.through('restart windrose-agent')
    const allUpgraded = new RegExp(`^(?!.*${LAST_RELEASE}).*sin/agent +voting`, 's')
    await lab.untilShown('operator', 'windrose status --all', allUpgraded)

    // The last release must read a token, a list of endpoints and a drain as this one stores them.
    await lab.on('ns1').run('windrose keys token reader --role read > reader.token')
    await lab.on('operator').run(`windrose endpoint add web/iad/198.51.100.11 &&
      windrose drain web/iad/198.51.100.10 --reason repair --outage web --for 1h`)
    await lab.on('ns1').run(`ln -sf ${programIn('/run/lab/earlier')} /run/lab/bin/windrose`)
    await page.through('restart windrose')
    const wentBack = new RegExp(`^(?=.*${LAST_RELEASE})(?=.*sin/agent +voting)`, 's')
    await lab.untilShown('ns1', 'windrose status --all --token-file reader.token', wentBack)
    await lab.untilAnswered(LONDON, '198.51.100.11')
    await lab.untilAnswered('applied.gslb.example.com TXT', 'once')

    // A fire in the company's lab relies on this.
    await lab.on('ns1').run('systemctl kill --signal=KILL windrose')
    await lab.untilShown('ns1', 'pgrep -f " [s]erve " || echo gone', /^gone/)
  },
  { hasFleet: false, warmUp: true },
)
