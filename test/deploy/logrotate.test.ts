import { Lab } from '../manual/lab/lab.ts'
import { describeAsRoot } from '../support/veth.ts'
import { THREE_SITES, ZONE } from '../support/zone.ts'

const SETTINGS = `listen: [127.0.0.1:53]
state_dir: /var/lib/windrose
health: { control: [] }
server: { query_log: { file: /var/log/windrose/queries.jsonl, one_in: 1 } }`
const ROTATE = 'logrotate --force /etc/logrotate.d/windrose'

describeAsRoot('the Debian package', () => {
  let lab: Lab
  afterEach(() => lab?.close())

  test('logrotate keeps seven old query logs, and the server goes on in a new file', async () => {
    lab = new Lab()
    await lab.boot({})
    const server = await lab.add('ns1')
    await server.run('install -m 644 /run/lab/checkout/deploy/debian/windrose.logrotate /etc/logrotate.d/windrose')
    // Most machines have no query log.
    expect(await server.run(ROTATE)).toBe('')

    server.write('/etc/windrose/windrose.yaml', SETTINGS + THREE_SITES)
    server.write('/etc/windrose/gslb.example.zone', ZONE)
    await server.run('systemctl start windrose && cd /var/log/windrose')
    for (let day = 1; day <= 9; day++) {
      expect(await server.run(ROTATE)).toBe('')
      await server.run(`dig @127.0.0.1 +tries=1 +time=60 day${day}.gslb.example`)
      await lab.untilShown('ns1', 'cat queries.jsonl', new RegExp(`day${day}`))
    }
    expect((await server.run(`zgrep -o 'day[0-9]' *`)).split('\n')).toEqual([
      'queries.jsonl:day9',
      'queries.jsonl.1:day8',
      ...[2, 3, 4, 5, 6, 7].map((age) => `queries.jsonl.${age}.gz:day${9 - age}`),
    ])
    expect(await server.run('find . -type f -perm /o+r')).toBe('')
  })
})
