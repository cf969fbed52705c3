import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as pause } from 'node:timers/promises'
import { restartParent } from '../manual/lab/internet.ts'
import { ADDRESSES, Lab, SERVERS } from '../manual/lab/lab.ts'
import { readSteps } from '../manual/lab/page.ts'
import { describeAsRoot } from '../support/veth.ts'

const OLD = ADDRESSES.ns1
const NEW = '192.0.2.55'
const OTHER = ADDRESSES.ns2
const ZONE = `$TTL 1h
@    IN SOA ns.provider.example. hostmaster 1 1h 15m 1w 1h
@    IN A   ${OLD}
shop IN A   ${OLD}
@    IN TXT "v=spf1 ip4:${OLD} -all"
`

describeAsRoot('on two VPS, of which one has lost its address to its provider, "fleet sync"', () => {
  let lab: Lab
  const operator = () => lab.on('operator')
  const subjects = (): string[] =>
    lab
      .on('internet')
      .read('mails')
      .match(/(?<=^Subject: ).*/gm) ?? []
  const processOfOther = () => lab.on('ns2').run('pgrep --uid windrose --newest')
  const delegate = async (edit: (text: string) => string) => {
    lab.on('internet').write('/etc/bind/root.zone', edit(lab.on('internet').read('/etc/bind/root.zone')))
    await restartParent(lab.on('internet'))
  }
  beforeAll(async () => {
    lab = new Lab()
    await lab.boot({ ns1: OLD, ns2: OTHER, client: '203.0.113.9' })
    const key = readFileSync(join(lab.folder, 'ssh_key.pub'), 'utf8')
    writeFileSync(join(lab.folder, 'known_hosts'), `${OLD},${OTHER} ${key}`)
    for (const name of SERVERS) {
      await lab.on(name).run('cp /run/lab/shared/web.* . && { node /run/lab/checkout/test/manual/lab/web.mjs & }')
      await lab.untilShown(name, 'ss -ltn', /:443/)
    }
    await lab.on('ns1').run('ip address add 2001:db8::53 dev lo')
    operator().write('example.org.zone', ZONE)
    await operator().run(`echo secret | windrose init --zone example.org --zone-file example.org.zone --check https://example.org/ \
      --site fra=${OLD} --site iad=${OTHER} --servers ns1@fra=${OLD},ns1@fra=2001:db8::53,iad=${OTHER} \
      --notify email=me@example.com --smtp smtp://me@example.com@mail.example.com`)
    lab.nameControlServer('.', false)
    const synced = await operator().run('windrose fleet sync --yes')
    await delegate((text) => `${text}${synced.match(/(?<=^ {5})\S+ 300 IN .*/gm).join('\n')}\n`)
    await operator().run(synced.match(/export .*/)[0])
    await lab.untilShown('operator', 'windrose status', /all healthy/)

    await lab.addAddress('ns1', NEW)
    await lab.dropAddress('ns1', OLD)
    // After the reboot, the store cannot bind its address.
    await lab.on('ns1').run('systemctl stop redis-server@windrose && systemctl restart windrose')
    await lab.untilShown('internet', 'cat mails', /Subject: \[windrose page\]/)
    // The operator needs a while, in which the tickets come.
    await pause(90_000)
  }, 600_000)
  afterAll(() => lab.close())

  test('moves it with the two commands of the manual, without a lost query at the other server or a second page', async () => {
    const client = lab.on('client')
    await client.run(
      `{ until [ -e over ]; do dig @${OTHER} +short +tries=1 +time=20 example.org | xargs; sleep 0.05; done > answers & }`,
    )
    const identity = () => lab.on('ns1').run('cat /etc/windrose/fleet.key; stat -c %i /var/lib/windrose/history')
    const before = await identity()

    const steps = readSteps('add-a-server')
    const first = steps.findIndex(({ text }) => text.startsWith('windrose fleet move'))
    await steps[first].run(lab)
    const synced = await steps[first + 1].run(lab)
    expect(synced).toContain(`ns1.example.org. 300 IN A ${NEW}`)
    await delegate((text) => text.replace(OLD, NEW))
    await operator().run(synced.match(/export .*/)[0])

    for (const server of [NEW, OTHER]) {
      const ask = `dig @${server} +short +subnet=81.2.69.0/24 example.org shop.example.org ns1.example.org example.org TXT | xargs`
      await lab.untilShown('client', ask, new RegExp(`^(${NEW} ){3}v=spf1 ip4:${NEW} -all`))
    }
    expect((await operator().run('windrose status --all')).match(/^rediss:\S+ +up /gm)).toHaveLength(2)
    expect(await operator().run('windrose fleet sync')).toBe('nothing to do on the machines')
    await operator().run(
      `echo 'later IN TXT "applied"' >> gslb/example.org.zone && windrose apply gslb/gslb.yaml --yes`,
    )
    expect(await identity()).toBe(before)
    // A page waits for 15 s, and a ticket for a minute.
    await pause(70_000)
    await client.run('touch over; wait')
    const answers = client.read('answers').trim().split('\n')
    expect(answers.length).toBeGreaterThan(100)
    expect(answers.filter((answer) => !/^[\d.]+$/.test(answer))).toEqual([])
    expect(subjects().filter((subject) => subject.startsWith('[windrose page]'))).toHaveLength(1)
  }, 900_000)

  test('moves its IPv6 address later, with the files of ssh still as they were', async () => {
    await lab.on('ns1').run('ip address add 2001:db8::55 dev lo && ip address delete 2001:db8::53/128 dev lo')
    const synced = await operator().run('windrose fleet move ns1 2001:db8::55 && windrose fleet sync --yes')
    expect(synced).toContain('ns1.example.org. 300 IN AAAA 2001:db8::55')
    expect(await lab.on('ns1').run('dig @2001:db8::55 +short ns1.example.org AAAA')).toBe('2001:db8::55')
    expect(await operator().run('windrose fleet sync')).toBe('nothing to do on the machines')
  }, 600_000)

  test('does not restart the other server for a replacement that cannot be set up', async () => {
    const before = await processOfOther()
    await lab.addAddress('ns1', '192.0.2.56')
    await operator().run(`windrose fleet remove ns1 --lost && windrose fleet add --server ns1@fra=192.0.2.56 --store`)
    writeFileSync(join(lab.folder, 'known_hosts'), `* ${readFileSync(join(lab.folder, 'ssh_key.pub'), 'utf8')}`)
    writeFileSync(join(lab.folder, 'hosts/ns1'), 'Host ns1\n  HostName 192.0.2.56\n')
    const result = await operator().shell('windrose fleet sync --yes')
    expect(result).toMatchObject({
      code: 1,
      output: expect.stringMatching(
        /ssh leads to the former ns1.*ns2 is not restarted yet, because no other server answers/s,
      ),
    })
    expect(await processOfOther()).toBe(before)
  }, 600_000)
})
