import { chmodSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { openBrowser } from '../../bench/src/measure/open-browser.ts'
import { freePort } from '../../packages/store/src/testing/free-port.ts'
import { dig } from '../support/dig.ts'
import { eventually, Running, windrose } from '../support/processes.ts'
import { startServer } from '../support/server.ts'
import { ZONE } from '../support/zone.ts'

/** For a client in Britain, the farthest site is the fastest. Seconds. */
const DELAYS = { fra: 0.6, iad: 0.3, sin: 0.001 }

test('browsers measure three sites of a real nginx, and the map learnt from its log moves their network to the fastest', async () => {
  const server = await startServer({
    'windrose.yaml': `
geo: { learnt: learnt.csv }
sites: { fra: { at: [50.1, 8.7] }, iad: { at: [39, -77.5] }, sin: { at: [1.3, 103.8] } }
services: { web: { policy: nearest, pools: { fra: [192.0.2.1], iad: [192.0.2.2], sin: [192.0.2.3] } } }
zones: { gslb.example: { records: zone, steer: { www: web } } }`,
    zone: ZONE,
    'www/windrose.js': (await windrose('learn', '--script')).output,
  })
  const file = (name: string) => join(server.folder, name)
  const port = await freePort()
  const sites = []
  for (const [name, delay] of Object.entries(DELAYS)) sites.push({ name, delay, port: await freePort() })
  const listed = sites.map((site) => `${site.name}=http://127.0.0.1:${site.port}/empty`).join(' ')
  server.write(
    'www/index.html',
    `<script async src="/windrose.js" data-share="1" data-report="/empty" data-sites="${listed}"></script>`,
  )
  // The workers of nginx run as another user.
  chmodSync(server.folder, 0o755)
  writeFileSync(
    file('nginx.conf'),
    `load_module /usr/lib/nginx/modules/ngx_http_echo_module.so;
daemon off; pid ${file('nginx.pid')}; error_log stderr; events {}
http {
  ${['client_body', 'proxy', 'fastcgi', 'uwsgi', 'scgi'].map((kind) => `${kind}_temp_path ${file('temporary')};`).join(' ')}
  types { text/html html; text/javascript js; }
  access_log ${file('access.log')};
  # As behind a load balancer: the visitors are all on this machine.
  set_real_ip_from 127.0.0.1; real_ip_header X-Forwarded-For;
  server { listen 127.0.0.1:${port}; root ${file('www')}; location = /empty { return 204; } }
  ${sites.map((site) => `server { listen 127.0.0.1:${site.port}; location / { echo_sleep ${site.delay}; echo -n ""; } }`).join('\n')}
}`,
  )
  const nginx = new Running('/usr/sbin/nginx', ['-c', file('nginx.conf'), '-e', 'stderr'])
  const browser = await openBrowser()
  const answer = async () =>
    (await dig('127.0.0.1', server.port, 'www.gslb.example', 'A', '+subnet=81.2.69.0/24')).answer.join()
  try {
    await eventually(
      () =>
        fetch(`http://127.0.0.1:${port}/`).then(
          ({ ok }) => ok,
          () => false,
        ),
      Boolean,
    )
    expect(await answer()).toContain('192.0.2.1')
    for (let i = 0; i < 14; i++) {
      const page = await browser.newPage({ extraHTTPHeaders: { 'X-Forwarded-For': `81.2.${64 + i}.9` } })
      const reported = page.waitForResponse(/windrose-rtt=/, { timeout: 120_000 })
      await page.goto(`http://127.0.0.1:${port}/`)
      await reported
      expect(await page.context().cookies()).toEqual([])
      await page.close()
    }
    const learnt = await windrose('learn', file('access.log'), '-c', file('windrose.yaml'))
    expect(learnt).toMatchObject({ code: 0, output: expect.stringContaining('42 samples from 14 networks') })
    await eventually(answer, (records) => records.includes('192.0.2.3'))
  } finally {
    await browser.close()
    await nginx.stop()
    await server.stop()
  }
}, 600_000)
