import { describeAsRoot } from '../support/veth.ts'
import { followSteps } from './lab/follow-steps.ts'
import { PARENT } from './lab/internet.ts'
import { Lab, SERVERS } from './lab/lab.ts'
import { type Reader, readSteps, testHowTo } from './lab/page.ts'

const LONDON = 'www.gslb.example.com +subnet=81.2.69.0/24'
const inOneLine = (text: string) => text.replaceAll(/\s*\\\n\s*/g, ' ').trim()

testHowTo(
  'set-up-a-fleet',
  async (lab, page) => {
    const operator = lab.on('operator')
    await page.through('windrose init')
    lab.nameControlServer('.')
    await lab.makePackage('windrose.deb', '1')

    // The page has the commands that sync prints.
    const printed = (await page.through('fleet sync')).match(/(?<=^ {5})(export|windrose) .*/gm)
    const texts = readSteps('set-up-a-fleet').map(({ text }) => inOneLine(text))
    const end = texts.findIndex((text) => text.includes('--no-store'))
    expect(texts.slice(2, end).filter((text) => !text.includes(' IN '))).toEqual(printed)
    await page.through('--api https://198.51.100.53')
    await lab.untilAnswered(LONDON, '192.0.2.10')
    expect(await lab.on('ns1').run('stat -c "%U %a" /etc/windrose/fleet.key /etc/redis/windrose.key | xargs')).toBe(
      'windrose 600 redis 600',
    )

    await page.through('--no-store')
    for (const name of SERVERS) await lab.add(name)
    await lab.on('agent-sin').run('systemctl stop windrose-agent')
    lab.nameControlServer('small', false)
    await operator.run('cd small && unset WINDROSE_API_FALLBACKS && touch windrose.deb')
    await followSteps(lab, operator.read('small/NEXT-STEPS.txt'), ['windrose apply'])
    await operator.run(`echo 'applied IN TXT "twice"' >> gslb/gslb.example.com.zone`)
    await followSteps(lab, operator.read('small/NEXT-STEPS.txt').split('\n\n').at(-2))
    await lab.untilAnswered('applied.gslb.example.com TXT', 'twice')
    expect(await lab.untilShown('operator', 'windrose status', /all healthy/)).toContain(
      'cannot see the other name servers',
    )
    await lab.setFailing('192.0.2.10', true)
    await lab.untilAnswered(LONDON, '198.51.100.10')
    await lab.setFailing('192.0.2.10', false)
    await lab.untilAnswered(LONDON, '192.0.2.10')
    await deployOnBoth(lab)
    await addStores(lab, page)
  },
  { hasFleet: false },
)

async function deployOnBoth(lab: Lab) {
  const ask = `for ns in 192.0.2.53 198.51.100.53; do dig +short @$ns ${LONDON}; done`
  // No client here keeps an address. deploy-without-errors.test.ts waits for the linger that init writes.
  const deploy = `windrose drain web/fra --reason release --linger 0s -- sh -c '${ask}' 2>&1; echo "exit $?"`
  expect(await lab.on('operator').run(deploy)).toMatch(/still in the answers of ns2.*exit 1/s)
  expect(await lab.on('operator').run(`WINDROSE_API_FALLBACKS=https://198.51.100.53:8053 ${deploy}`)).toMatch(
    /running sh\n198.51.100.10\n198.51.100.10\n.*exit 0/s,
  )
}

/** The servers keep a drain, an endpoint of a source, a token and their revisions. */
async function addStores(lab: Lab, page: Reader) {
  const operator = lab.on('operator')
  for (const name of SERVERS) await lab.on(name).run('windrose drain fra --reason "keep out"')
  await lab.on('ns2').run('windrose endpoint add web/fra/192.0.2.12 --for 1h')
  await lab.on('ns1').run('windrose keys token web1 --role acme > web1.token')
  await lab.add('agent-sin')
  await page.upTo('scp -r')
  lab.nameControlServer('fleet')
  for (const name of SERVERS) {
    await page.through(`setup ${name}`)
    expect(await lab.on(name).run('windrose override list')).toContain('keep out')
    await lab.untilAnswered(LONDON, '198.51.100.10')
  }
  await lab.untilShown('ns1', 'windrose source list', /192.0.2.12/)
  expect((await page.through('override list')).match(/keep out/g)).toHaveLength(2)
  expect(await lab.on('ns1').run('windrose keys tokens')).toContain('web1')
  await lab.untilAnswered('applied.gslb.example.com TXT', 'twice')
  await lab.on('ns2').run('windrose endpoint remove web/fra/192.0.2.12')
  await operator.run('windrose undrain fra')
  await lab.untilAnswered(LONDON, '192.0.2.10')
  await lab.untilShown('operator', 'windrose status', /all healthy/)
}

describeAsRoot('windrose setup', () => {
  let lab: Lab
  afterEach(() => lab.close())
  test('can be run again, loses no edit, and says why a machine does not work', async () => {
    lab = new Lab()
    await lab.boot({ ns1: '192.0.2.53' })
    const ns1 = lab.on('ns1')
    await ns1.run('windrose init --zone gslb.example --site fra=192.0.2.10 --servers 192.0.2.53,198.51.100.53')
    const [own, installed] = ['ns1/windrose/windrose.yaml', '/etc/windrose/windrose.yaml']
    ns1.merge(own, { health: { control: [`${PARENT}:53`] } })
    const refusal = async (words: string, code = 1) => {
      const result = await ns1.shell(words)
      expect(result).toMatchObject({ code })
      return result.output
    }
    const pids = () =>
      ns1.run('cat /run/lab/{redis-server@windrose,windrose}.pid | xargs').then((text) => text.split(' '))
    const files = () => ns1.run('find /etc/windrose /etc/redis -type f ! -name installed.json | sort | xargs md5sum')

    const bare = await files()
    expect(await refusal('setpriv --reuid windrose windrose setup ns1')).toContain('run it as root')
    expect(await refusal('windrose setup ns2')).toContain('198.51.100.53, which this machine does not have')
    expect(await ns1.run('windrose setup ns1 --dry-run')).toMatch(
      /would install \/etc\/redis.*would enable and restart windrose$/s,
    )
    await ns1.run('mv ns1/windrose/tokens.yaml .')
    expect(await refusal('windrose setup ns1')).toMatch(/tokens.yaml.*nothing has changed/s)
    await ns1.run('mv tokens.yaml ns1/windrose/')
    expect(await files()).toBe(bare)

    // Another program has the port at first.
    await ns1.run(`{ node -e "net.createServer().listen(53, '192.0.2.53')" & } 2> /dev/null; OTHER=$!`)
    await lab.untilShown('ns1', 'ss -ltn', /192.0.2.53:53/)
    expect(await refusal('windrose setup ns1', 3)).toMatch(/windrose did not start.*192.0.2.53:53/s)
    await ns1.run('kill $OTHER; wait')
    expect(await ns1.run('windrose setup ns1')).toContain('note: cannot use the store rediss://198.51.100.53:6380')
    const first = await pids()
    ns1.merge(installed, { server: { nsid: 'machine' } })
    expect(await ns1.run('windrose setup ns1')).toContain(`kept the edited ${installed}`)

    const edited = await files()
    ns1.merge(own, { server: { nsid: 'folder' } })
    expect(await refusal('windrose setup ns1')).toMatch(/would be lost.*windrose.yaml.*--replace/s)
    expect(await refusal('windrose setup ns2 --replace')).toContain('this machine is ns1')
    ns1.merge(own, { server: { udp_threads: 'many' } })
    expect(await refusal('windrose setup ns1 --replace')).toContain('udp_threads')
    expect([await files(), await pids()]).toEqual([edited, first])

    ns1.merge(own, { server: { udp_threads: 1 } })
    await ns1.run('windrose setup ns1 --replace')
    expect(await ns1.run('dig @192.0.2.53 gslb.example SOA +nsid')).toContain('"folder"')
    expect(await ns1.run('cat /etc/windrose/.setup/replaced-*/windrose/windrose.yaml')).toContain('nsid: machine')
    expect((await pids()).map((pid, i) => pid === first[i])).toEqual([true, false])

    const working = await files()
    await ns1.run(`{ node -e "net.createServer().listen(5353, '192.0.2.53')" & } 2> /dev/null`)
    await lab.untilShown('ns1', 'ss -ltn', /192.0.2.53:5353/)
    ns1.merge(own, { listen: ['192.0.2.53:5353'] })
    expect(await refusal('windrose setup ns1', 3)).toContain('has its former files again')
    expect(await files()).toBe(working)
    expect(await ns1.run('dig @192.0.2.53 gslb.example SOA +nsid')).toContain('"folder"')

    // Without Redis and with an apt that fails, and without the package.
    await ns1.run(
      `mkdir fake && printf '#!/bin/sh\\necho no mirror; exit 100' | tee fake/{apt-get,redis-server} && chmod +x fake/*`,
    )
    expect(await refusal('PATH=$PWD/fake:$PATH windrose setup ns1', 3)).toMatch(
      /cannot install redis-server.*no mirror/s,
    )
    ns1.write('fake/redis-server', '#!/bin/sh\necho Redis server v=6.0.16 sha=0')
    expect(await refusal('PATH=$PWD/fake:$PATH windrose setup ns1')).toContain('this machine has 6.0.16')
    await ns1.run('sed -i /^windrose:/d /etc/passwd')
    expect(await refusal('windrose setup ns1')).toContain("install windrose's Debian package")
  }, 600_000)
})
