// @ts-check
/** docs/how-to/docker.md, and the compose file. */
import { claim, on, Page, until } from './lab.mjs'
import { CONTROL } from './world.mjs'

const LONDON = 'www.gslb.example +short +subnet=81.2.69.0/24'
/** @param {string} command */
const run = (command) => on('docker', command)

/** Builds the image. Returns the rest of the page. */
export async function buildImage() {
  const page = new Page('docker', 'docker')
  await page.through('docker build')
  const format = '{{.Config.User}} {{.Config.Entrypoint}} {{.Config.Cmd}}'
  const settings = await run(`docker image inspect --format '${format}' windrose`)
  const released = '65532:65532 [/usr/bin/windrose] [serve --config /etc/windrose/windrose.yaml]'
  claim('the image has the user, the entry point and the command of the releases', settings === released, settings)
  return page
}

/** @param {Page} page */
export async function playDocker(page) {
  await page.through('windrose demo')
  const welcome = await until(() => run('docker logs windrose-demo'), /with the token/)
  await tryDashboard('the demo', 8443, /with the token (\S+)/.exec(welcome)?.[1] ?? '')
  await page.through('demo kill')
  await until(
    () => run('docker exec windrose-demo windrose query www.gslb.example --client 81.2.69.0/24'),
    /127\.0\.2\.1/,
  )
  await page.through('docker rm')

  await page.through('windrose init')
  await run(`echo 'health: { control: ["${CONTROL}"] }' >> gslb/windrose.yaml`)
  await page.through('windrose serve')
  await until(() => run('dig @127.0.0.1 -p 5300 www.gslb.example.com +short'), /192\.0\.2\.10|198\.51\.100\.10/)
  await page.through('docker cp')
  const token = await run('cat token')
  await tryDashboard("the user's server", 8443, token)
  claim('that server does not print its token', !(await run('docker logs windrose 2>&1')).includes(token))
  await page.through('windrose reload')
  const certificate = () => run('docker cp windrose:/var/lib/windrose/dashboard.crt - | tar -xO')
  const first = await certificate()
  await run('docker restart windrose')
  await tryDashboard('the restarted server', 8443, token)
  claim('it keeps its certificate', first === (await certificate()))
  await run('docker rm --force windrose')
  page.end()

  await run('docker run --detach --name host --network host --cap-drop ALL --cap-add NET_BIND_SERVICE windrose')
  await until(() => run(`dig @127.0.0.1 ${LONDON}`), /192\.0\.2\.10/)
  claim("the image's example answers on port 53 in the network of the host", true)
  await run('docker rm --force host')
  await playCompose()
}

/** The lab has no images of Prometheus and Grafana, and the geo updates would ask the Internet. */
async function playCompose() {
  const compose = 'docker-compose --file windrose/deploy/container/compose.yaml'
  const services = ['fra', 'iad'].flatMap((site) => [`${site}-ns`, `${site}-store`, `${site}-web`])
  await run(`docker tag windrose $(${compose} config --images | grep -m1 windrose)
    ${compose} up --detach ${services.join(' ')} sin-agent 2>&1`)
  await until(() => run(`dig @127.0.0.1 -p 5301 ${LONDON}`), /172\.30\.1\.80/)
  await run(`${compose} cp iad-ns:/var/lib/windrose/token iad.token 2>&1`)
  await tryDashboard('the compose file', 8442, await run('cat iad.token'))
  await run(`${compose} down --volumes --timeout 1 2>&1`)
}

/** @param {string} whose @param {number} port @param {string} token */
async function tryDashboard(whose, port, token) {
  const status = (path = '', more = '') =>
    run(`curl -sk -o /dev/null -w '%{http_code}' ${more} https://127.0.0.1:${port}/${path}`)
  await until(status, /200/)
  const seen = [await status('api/v1/status'), await status('api/v1/status', `-H 'Authorization: Bearer ${token}'`)]
  claim(`the dashboard of ${whose} needs TLS and its token`, seen.join() === '401,200', seen.join())
}
