// @ts-check
/** docs/how-to/clusters.md, with the daily changes and the failures of a fleet between its steps. */
import { readFileSync, renameSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { claimQuiet, dig, ingressOf, kubectl, Queries, run, startCluster, untilCalm } from './clusters.mjs'
import { claim, LAB, lab, MACHINES, on, Page, until } from './lab.mjs'
import { formatApplication } from './manifests.mjs'
import { CONTROL, NOTICES, RECEIVER } from './world.mjs'

const ZONE = 'gslb.example.com'
const IMAGE = 'registry.example.com/windrose'
const FRA = ingressOf('fra')
const IAD = ingressOf('iad')
const BOTH = /** @type {const} */ (['fra', 'iad'])
/** How long to wait for a ticket, which is itself held back for a minute. */
const TICKET_MS = 75_000
const queries = new Queries()

/** @param {string} address */
const only = (address) => new RegExp(`^${address}$`)
const upgrade = (more = '') =>
  run(`helm --kube-context fra upgrade gslb windrose/deploy/helm/windrose -f fra/values.yaml --wait ${more} 2>&1`)

/** The steps of the scenario, in their order. */
export const SCENES = [install, changeServers, changeApplications, fail, grow, loseCluster]

/** Plays all scenes on the clusters. */
export async function playKubernetes() {
  const page = new Page('clusters', 'operator')
  for (const scene of SCENES) await scene(page)
  page.end()
}

/**
 * Keeps a cluster inside the lab. In place of the Internet: no download of geo data, and the router as the server that shows a connection.
 * @param {string} site
 */
function keepInside(site) {
  return run(`echo 'geoUpdate: { enabled: false }' >> ${site}/values.yaml
    sed -i 's/^    vantage: .*/&\\n    control: ["${CONTROL}"]/' ${site}/values.yaml`)
}

/** @param {Page} page */
async function install(page) {
  // In place of "docker push".
  const tagged = `${IMAGE}:$(docker run --rm windrose --version | cut -d ' ' -f 1)`
  await on('docker', `docker tag windrose ${tagged}; docker save ${tagged} > image.tar`)
  renameSync(join(LAB, `${MACHINES.docker}/image.tar`), join(LAB, 'images/windrose.tar'))
  await lab('down', MACHINES.docker)
  await Promise.all(BOTH.map(startCluster))
  await page.through('windrose init')
  await run(`echo '  - { url: "${RECEIVER}", page_after: 15s }' >> shared/receivers.yaml`)
  for (const site of BOTH) await keepInside(site)
  await run('windrose fleet sync 2>&1')
  await page.through('--context iad annotate')
  for (const site of BOTH) {
    await until(() => dig(site, `shop.${ZONE}`, '+subnet=81.2.69.0/24'), only(FRA))
    await until(() => dig(site, `shop.${ZONE}`, '+subnet=128.32.0.0/24'), only(IAD))
  }
  claim('both clusters send London to Frankfurt, and California to Ashburn', true)
  await untilCalm('fra', 4)
  console.log(await page.through('windrose status'))
  const names = `windrose/hostname=shop.${ZONE},shop.failover.${ZONE}`
  for (const site of BOTH) await kubectl(site, `annotate --overwrite ingress shop ${names}`)
  for (const site of BOTH) await until(() => dig(site, `shop.failover.${ZONE}`), only(FRA))
  await untilCalm('iad', 4)
  await queries.start(`shop.failover.${ZONE}`, BOTH)
  claimQuiet('for the installation')
}

/** @param {Page} page */
async function changeServers(page) {
  await run(`echo 'status IN TXT changed' >> gslb/${ZONE}.zone`)
  await queries.loseNone('helm upgrade in both clusters', FRA, () => page.through('--kube-context iad upgrade'))
  for (const site of BOTH) await until(() => dig(site, `status.${ZONE} TXT`), /changed/, 5)

  await run("sed 's/policy: nearest/policy: nearst/' gslb/gslb.yaml > typo.yaml")
  await queries.loseNone('an upgrade with a typo, and the restart of a pod', FRA, async () => {
    const refusal = await upgrade("--set-file 'zones.gslb\\.yaml=typo.yaml'").then(() => 'upgraded', String)
    claim('helm refuses the typo, and shows it', /ended with 1.*nearst/s.test(refusal), refusal)
    await kubectl('fra', 'delete pod gslb-windrose-1')
    await untilCalm('fra', 4)
  })
  await queries.loseNone('a rolling restart', FRA, async () => {
    await kubectl('fra', 'rollout restart statefulset gslb-windrose')
    await kubectl('fra', 'rollout status statefulset gslb-windrose')
  })
  await queries.loseNone('scaling up and down', FRA, async () => {
    await upgrade('--set replicas=3')
    await untilCalm('iad', 5)
    await upgrade()
    await untilCalm('iad', 4)
  })
}

async function changeApplications() {
  writeFileSync(join(LAB, 'blog.json'), formatApplication('blog', { 'windrose/hostname': `blog.${ZONE}` }))
  for (const site of BOTH) await kubectl(site, 'apply -f $LAB/blog.json')
  await until(() => dig('iad', `blog.${ZONE}`, '+subnet=81.2.69.0/24'), only(FRA))
  await queries.loseNone('rolling an application', FRA, async () => {
    for (const site of BOTH) await kubectl(site, 'rollout restart deployment shop blog')
    for (const site of BOTH) await kubectl(site, 'rollout status deployment shop blog')
  })
  for (const site of BOTH) await kubectl(site, 'delete -f $LAB/blog.json')
  await sleep(TICKET_MS)
  claimQuiet('for upgrades, restarts and scaling, and for adding, rolling and deleting an application')
}

async function fail() {
  /** @param {string} name */
  const stopAndStart = async (name, what = '') => {
    await queries.measureLeaving(what, FRA, () => kubectl('fra', `scale deployment ${name} --replicas 0`))
    await kubectl('fra', `scale deployment ${name} --replicas 1`)
    await untilBack()
  }
  await stopAndStart('shop', 'the pods of the application are gone')
  await stopAndStart('traefik', 'the ingress controller is gone')
}

/** Waits until a site that has failed has all its clients back. They return in steps. */
async function untilBack() {
  const outcomes = () => [...new Set(queries.since(Date.now() - 20_000).map(({ outcome }) => outcome))].join()
  await until(outcomes, only(FRA), 600)
  await untilCalm('iad', 4)
}

/** @param {Page} page */
async function grow(page) {
  await startCluster('sin')
  await page.through('fleet add --server')
  await keepInside('sin')
  await queries.loseNone('adding a cluster', FRA, () => page.through('for site in'))
  await untilCalm('sin', 6)
  await until(() => dig('sin', `shop.failover.${ZONE}`), only(FRA))
  claim('the third cluster answers for the applications of the others', true)

  // The last two commands of the page stand for the steps that these verbs print.
  await page.through('fleet renew')
  const everywhere = `for site in fra iad sin; do kubectl --context $site apply -f $site/secret.yaml
    helm --kube-context $site upgrade gslb windrose/deploy/helm/windrose -f $site/values.yaml --wait; done 2>&1`
  await queries.loseNone('adding an agent, and renewing the certificates', FRA, () =>
    run(
      [
        everywhere,
        'windrose fleet sync --clients-trust-ca',
        everywhere,
        'windrose fleet renew --finish',
        everywhere,
      ].join('\n'),
    ),
  )
  const options = "$(. agent-syd/windrose-agent; echo $OPTIONS | sed 's#/etc/#agent-syd/#g')"
  await run(`setsid windrose agent ${options} --control ${CONTROL} &> agent.log < /dev/null &`)
  await untilCalm('iad', 6, 1)
  const shown = await run(`openssl s_client -connect ${FRA.replace(/20$/, '53')}:6380 < /dev/null 2>&1 | openssl x509`)
  const renewed = await run(`grep store.crt fra/secret.yaml | cut -d '"' -f 4 | base64 -d`)
  claim('the agent has joined, and the store has its new certificate', shown === renewed, shown)
}

async function loseCluster() {
  writeFileSync(NOTICES, '')
  await queries.measureLeaving('the whole cluster has died', FRA, () => lab('down', MACHINES.fra))
  await until(() => readFileSync(NOTICES, 'utf8'), /^page site_down down Frankfurt/m)
  claim('somebody is paged for it', true)
}
