import { describeAsRoot } from '../support/veth.ts'
import { PARENT } from './lab/internet.ts'
import { Lab } from './lab/lab.ts'
import { readSteps, testHowTo } from './lab/page.ts'

const LONDON = 'www.gslb.example.com +subnet=81.2.69.0/24'
const inOneLine = (text: string) => text.replaceAll(/\s*\\\n\s*/g, ' ').trim()

testHowTo(
  'set-up-a-fleet',
  async (lab, page) => {
    await page.through('windrose init')
    lab.nameControlServer('.')
    await lab.makePackage('windrose.deb', '1')

    // The page has the commands that sync prints.
    const printed = (await page.through('fleet sync')).match(/(?<=^ {5})(export|windrose) .*/gm)
    const texts = readSteps('set-up-a-fleet').map(({ text }) => inOneLine(text))
    expect(texts.slice(2).filter((text) => !text.includes(' IN '))).toEqual(printed)
    await page.through('--api https://198.51.100.53')
    await lab.untilAnswered(LONDON, '192.0.2.10')
    expect(await lab.on('ns1').run('stat -c "%U %a" /etc/windrose/fleet.key /etc/redis/windrose.key | xargs')).toBe(
      'windrose 600 redis 600',
    )
  },
  { hasFleet: false },
)

describeAsRoot('windrose setup', () => {
  let lab: Lab
  afterEach(() => lab.close())
  test('can be run again, loses no edit, and says why a machine does not work', async () => {
    lab = new Lab()
    await lab.boot({ ns1: '192.0.2.53' })
    const ns1 = lab.on('ns1')
    await ns1.run(
      'windrose init --zone gslb.example --site fra=192.0.2.10 --check tcp:443 --servers 192.0.2.53,198.51.100.53',
    )
    const own = 'ns1/windrose/windrose.yaml'
    const installed = '/etc/windrose/windrose.yaml'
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
