import { isLoopback } from '@windrose/ip'
import { CommandFailure, ExitCode } from '@windrose/terminal'
import { formatList } from '@windrose/text'
import { agentSteps, installStep, writeDerived } from '../clusters/carry-out.ts'
import {
  type ClusterMember,
  formatClusters,
  OBJECT_NAME,
  SECRET_FILE,
  VALUES_FILE,
} from '../clusters/cluster-folder.ts'
import { deriveClusters } from '../clusters/derive-clusters.ts'
import { formatSecret, makeOwnSecrets } from '../clusters/secret-file.ts'
import { formatNewValues } from '../clusters/values-file.ts'
import { STORE_PORT } from '../folder/addresses.ts'
import { CERTIFICATE_YEARS, createPrivateAuthority } from '../folder/authority.ts'
import { yamlScalar } from '../folder/edits/edit-yaml.ts'
import { ignoreSecrets } from '../folder/ignore-secrets.ts'
import { CLUSTERS_FILE, FLEET_FOLDER, STEPS_FILE } from '../folder/layout.ts'
import { agentAt, makeSecrets, refuseReserved, secretFiles } from '../folder/member.ts'
import { parentRecords } from '../folder/parent-records.ts'
import { type GivenSite, invalid, readSite } from '../folder/read-answers.ts'
import { FLEET_FILE } from '../folder/revision/pulled-header.ts'
import { type NewFile, writeNewFiles } from '../folder/write-new-files.ts'
import { type FleetStep, formatSteps, step } from '../steps/step.ts'
import { type Design, design, type InitAnswers, type Leniency } from './design.ts'
import { formatAliases, formatCheck, formatSites, formatVantages } from './format-configuration.ts'
import { configurationFiles, operatorFiles } from './machine-files.ts'

/** Reads `fra=192.0.2.53,dc2@Ashburn=198.51.100.53`. Throws a usage error. */
export function readClusters(texts: readonly string[]): GivenSite[] {
  const expected = "expected SITE=ADDRESS with one address of the cluster's load balancer, such as fra=192.0.2.53"
  const sites = texts
    .flatMap((text) => text.split(/,\s*(?=[a-z][\w-]*[@=])/i))
    .map((text) => {
      if (!/^[^=]+=[\da-f.:]+,?$/i.test(text)) throw invalid('cluster', text, expected)
      const site = readSite(text)
      if (isLoopback({ address: site.addresses[0]! })) throw invalid('cluster', text, expected)
      refuseReserved(site.name)
      return site
    })
  const twice = sites.find(({ name }, i) => sites.findIndex((other) => other.name === name) < i)
  if (twice === undefined) return sites
  throw invalid('cluster', twice.name, `each needs a site of its own, such as ${twice.name}1 and ${twice.name}2`)
}

/** Designs an installation for Kubernetes. Each cluster is a site, with name servers at its address. Throws a usage error. */
export function designClusters({ zone, servers, check, ...others }: Partial<InitAnswers>, image?: string): Design {
  if (zone === undefined || servers === undefined) {
    const example = 'windrose init --kubernetes --zone gslb.example.com --servers fra=192.0.2.53,iad=198.51.100.53'
    throw new CommandFailure(`--kubernetes needs --zone and --servers: ${example}`, ExitCode.usage)
  }
  if (image !== undefined && !/^[a-z\d][\w./:-]{0,254}$/i.test(image))
    throw invalid('image', image, 'expected REPOSITORY or REPOSITORY:TAG, such as registry.example.com/windrose')
  const sites = readClusters(servers)
  const designed = design(
    {
      ...others,
      zone,
      check: check ?? 'https://any/',
      site: sites.map(({ name, place, addresses }) => `${name}${place === undefined ? '' : `@${place}`}=${addresses}`),
      servers: sites.map(({ name, addresses }) => `${name}=${addresses}`),
    },
    false,
  )
  const { host: _, ...probe } = designed.check ?? { type: '' }
  const assumptions = [
    ...designed.assumptions,
    ...(check === undefined ? [ANY_APPLICATION] : []),
    ...(image === undefined ? ['the nodes have the image localhost/windrose; --image takes another'] : []),
    `you have no certificate authority, so operator/ has a new one; all certificates are valid for ${CERTIFICATE_YEARS} years`,
  ]
  const steered = [`NAME.${designed.zone}`]
  return {
    ...designed,
    check: designed.check && probe,
    ...(check === undefined && { leniency: LENIENT }),
    steered,
    assumptions,
  }
}

const ANY_APPLICATION =
  'an application is healthy if it has a ready pod, and HTTPS port 443 answers with a status below 500; --check takes a URL'

/** An application may have no health page, and an ingress may have no certificate for it. */
const LENIENT: Leniency = { statuses: '200-499', takesAnyCertificate: true }

/** The files of a new cluster that nothing else in the folder has. */
export function clusterFiles(cluster: ClusterMember, image: string | undefined): NewFile[] {
  const site = cluster.vantage
  return [
    { path: `${site}/${SECRET_FILE}`, text: formatSecret(site, makeOwnSecrets()), isSecret: true },
    { path: `${site}/${VALUES_FILE}`, text: formatNewValues(cluster, image) },
  ]
}

/** Writes all files or none. Returns their paths in `dir`, the warnings of `windrose check`, and the next steps. */
export async function writeClusters(
  dir: string,
  designed: Design,
  { image, secret }: { readonly image: string | undefined; readonly secret: string },
): Promise<{ written: readonly string[]; warnings: readonly string[]; steps: string }> {
  const { zone, agents } = designed
  const clusters = designed.servers.map((server) => ({ ...server, hasStore: designed.stores.includes(server) }))
  const fleet = { dir, zone, clusters, agents }
  const authority = await createPrivateAuthority(new Date())
  const steps = formatSteps(firstSteps(designed, clusters))
  const files = [
    ...configurationFiles(designed, `${FLEET_FOLDER}/${FLEET_FILE}`, formatFleetFile(designed)),
    ...operatorFiles(designed, authority, secret),
    { path: CLUSTERS_FILE, text: formatClusters(fleet) },
    ...clusters.flatMap((cluster) => clusterFiles(cluster, image)),
    ...agents.flatMap((vantage) => secretFiles(agentAt(vantage), makeSecrets())),
    { path: STEPS_FILE, text: `${steps}\n` },
  ]
  const undo = writeNewFiles(dir, files)
  try {
    const derived = await deriveClusters(fleet, authority)
    const written = new Set([...files.map(({ path }) => path), ...writeDerived(dir, derived.files), '.gitignore'])
    ignoreSecrets(dir, IGNORED)
    return { written: [...written], warnings: derived.warnings, steps }
  } catch (error) {
    undo()
    throw error
  }
}

const IGNORED = `# The secrets of windrose. Back them up elsewhere. gslb/ and the values of the clusters belong in git.
/operator/
/shared/
/*/${SECRET_FILE}
/agent-*/
*.token
`

function firstSteps(designed: Design, clusters: readonly ClusterMember[]): FleetStep[] {
  const { zone } = designed
  const stores = clusters.flatMap(({ hasStore, addresses }) => (hasStore ? addresses[0]!.address : []))
  return [
    step(
      `Open UDP and TCP port 53 of all addresses to everybody, and TCP port ${STORE_PORT} of ${formatList(stores, Infinity)} to the other clusters and to agents.\n` +
        `The store shares its address with the name servers. If your load balancer cannot do that, edit store.service in each ${VALUES_FILE}, and run "windrose fleet sync".\n` +
        'On AWS, first follow the example in docs/how-to/clusters.md: without it, the load balancers are private.',
    ),
    installStep(clusters),
    ...agentSteps(designed.agents),
    step(`Add these records to the parent of ${zone}:`, ...parentRecords(designed)),
    step(
      `Give an application a name, in each cluster that runs it. Names below failover.${zone} go to the first healthy cluster instead:`,
      `kubectl annotate ingress shop windrose/hostname=shop.${zone}`,
      `kubectl exec ${OBJECT_NAME}-0 -- windrose status`,
    ),
    step(
      `Later, after an edit in ${FLEET_FOLDER}/ or shared/, update the files of the clusters:`,
      'windrose fleet sync',
    ),
  ]
}

const ROUTED_HOST = '  # It asks for the host that the Ingress of each application routes.'
const ANY_ANSWER = `${ROUTED_HOST} Any answer below 500 passes, so an application needs no
  # health page. The controller also reports whether it has a ready pod.`

function formatFleetFile(designed: Design): string {
  const { zone, sites, check, leniency } = designed
  const { services, steer } = formatAliases(designed)
  const template = (policy: string): string => `  ${policy}:
    policy: ${policy}${check === undefined ? '' : '\n    checks: [app]'}
    pools: { ${sites.map(({ name }) => `${yamlScalar(name)}: []`).join(', ')} }`
  return `${[
    `# Made by "windrose init". The settings of all clusters, without any secret. Keep ${FLEET_FOLDER}/ in git.
# After a change: windrose fleet sync, then helm upgrade in each cluster.`,
    formatVantages(designed),
    formatSites(sites),
    ...(check === undefined
      ? []
      : [
          `checks:\n${check.type.startsWith('http') ? `${leniency ? ANY_ANSWER : ROUTED_HOST}\n` : ''}  app: ${formatCheck(check, leniency)}`,
        ]),
    `# The controllers fill the pools. Failover follows their order.\nservices:\n${template('nearest')}\n${template('failover')}${services}`,
    `zones:
  ${zone}:
    records: ${zone}.zone${steer.length === 0 ? '' : `\n    steer: { ${steer.join(', ')} }`}
    # An annotation may create these names.
    templates: { "*": nearest, "*.failover": failover }`,
  ].join('\n\n')}\n`
}
