import { createPublicKey, type KeyObject, X509Certificate } from 'node:crypto'
import { existsSync } from 'node:fs'
import { isIP } from 'node:net'
import { join } from 'node:path'
import type { KeptToken } from '@windrose/config'
import { describeFileError, hashToken, writerKey } from '@windrose/system'
import { CommandFailure, readTextFile } from '@windrose/terminal'
import * as z from 'zod'
import { STORE_PORT } from '../folder/addresses.ts'
import { AGENT_FILE, agentOptions, formatAgentFile, readAgentFile, withoutOption } from '../folder/agent-file.ts'
import { AUTHORITY, isCertificateAmong, readCertificates } from '../folder/authorities.ts'
import type { PrivateAuthority } from '../folder/authority.ts'
import { idOfReceiver, readReceivers } from '../folder/derived/derive-receivers.ts'
import { formatTokenList, readTokenList } from '../folder/derived/token-list.ts'
import { hashOctets } from '../folder/file-content.ts'
import {
  CA_FILE,
  CLUSTERS_FILE,
  FLEET_FOLDER,
  INSTALLED,
  KEY_FILE,
  RECEIVERS_FILE,
  SHARED_FOLDER,
  TOKENS_FILE,
} from '../folder/layout.ts'
import { agentAt, type FleetMember, formatKeyFile, hashPassword, machineOf } from '../folder/member.ts'
import { formatStore } from '../folder/own-values.ts'
import { withPort } from '../folder/read-answers.ts'
import { formatRedis, formatUser } from '../folder/store-files.ts'
import type { NewFile } from '../folder/write-new-files.ts'
import { checkCluster } from './check-cluster.ts'
import { type ClusterFleet, type ClusterMember, replicasOf, SECRET_FILE, VALUES_FILE } from './cluster-folder.ts'
import { readFleetFiles } from './read-fleet-files.ts'
import { formatSecret, type OwnSecrets, readSecretManifest, type SecretFiles } from './secret-file.ts'
import { findStoreAddress } from './store-address.ts'
import { type ChartValues, CONTROL_HOST, readValues, STORE_HOST, withDerived } from './values-file.ts'

/** The files that follow from gslb/, shared/ and the keys of the members, and the warnings of `windrose check`. */
export interface DerivedFiles {
  readonly files: readonly NewFile[]
  readonly warnings: readonly string[]
}

interface ReadCluster extends ClusterMember {
  readonly secret: OwnSecrets
  readonly text: string
  readonly values: ChartValues
  readonly store: ReturnType<typeof findStoreAddress>
}

/**
 * Works out the Secret and the values of each cluster, and the files of each agent. Certificates of the `retiring` authorities are
 * replaced. It writes nothing. Throws a CommandFailure.
 */
export async function deriveClusters(
  fleet: ClusterFleet,
  authority: PrivateAuthority,
  retiring: readonly X509Certificate[] = [],
): Promise<DerivedFiles> {
  const { dir } = fleet
  const clusters = fleet.clusters.map((cluster) => readCluster(dir, cluster))
  refuseCopies(clusters)
  const logins = [...clusters.map(loginOfCluster), ...fleet.agents.map((vantage) => loginOfAgent(dir, vantage))]
  const keys = formatKeyFile(new Map(logins.map(({ member, publicKey }) => [writerKey(member), [publicKey]])))
  const { settings, shared, warning: ofSize } = readFleetFiles(dir)
  const receivers = readReceivers(join(dir, SHARED_FOLDER, RECEIVERS_FILE))
  if (receivers === undefined) throw missing(join(dir, SHARED_FOLDER, RECEIVERS_FILE))
  const common = { 'ca.crt': authority.cert, 'fleet.yaml': keys, [TOKENS_FILE]: formatTokens(dir, clusters) }
  const redis = formatRedis(
    '* -::*',
    logins.map(({ user }) => user),
  )
  const stores = clusters.filter(({ hasStore }) => hasStore)
  const files = fleet.agents.flatMap((vantage) => agentFiles(dir, vantage, stores.map(storeUrlOf), common))
  const warnings = new Set([ofSize, ...clusters.map(({ store }) => store.warning)].flatMap((warning) => warning ?? []))
  const issuers = readCertificates(AUTHORITY.cert, authority.cert).filter(
    (certificate) => !isCertificateAmong(certificate, retiring),
  )
  for (const cluster of clusters) {
    const { vantage: site, hasStore, secret: before } = cluster
    const certify = (stem: string, names: readonly string[]) =>
      certificateFiles(authority, issuers, before, stem, names)
    const secret = {
      ...shared,
      ...asOctets({ ...common, ...(hasStore && { 'redis.conf': redis }) }),
      ...(await certify('api', [CONTROL_HOST])),
      ...(hasStore && (await certify('store', [STORE_HOST, cluster.store.address]))),
      'fleet.key': before['fleet.key'],
      'redis.password': before['redis.password'],
      token: before.token,
    }
    // The chart compares it with that in the values, to catch a Secret that was forgotten or is another cluster's.
    const checksum = digestOf(formatSecret(site, secret))
    const secretText = formatSecret(site, { ...secret, ...asOctets({ checksum }) })
    const file = join(dir, site, VALUES_FILE)
    const urls = stores.map((withStore) =>
      withStore === cluster ? `rediss://${STORE_HOST}:${STORE_PORT}` : storeUrlOf(withStore),
    )
    const last = readRecord(dir, cluster, settings)
    const text = withDerived(file, cluster, {
      checksum,
      files: settings,
      stores: urls.map((url) => formatStore(url, site)),
      receivers,
      formerReceivers: last.receivers,
    })
    const values = readValues(file, text)
    for (const warning of await checkCluster(site, values, secret)) warnings.add(warning)
    const record = { files: digestOfFiles(values.zones), receivers: receivers.map(idOfReceiver) }
    files.push(
      { path: `${site}/${SECRET_FILE}`, text: secretText, isSecret: true },
      { path: `${site}/${VALUES_FILE}`, text },
      { path: `${site}/${RECORD_FILE}`, text: `${JSON.stringify(record)}\n` },
    )
  }
  return { files, warnings: [...warnings] }
}

function readCluster(dir: string, cluster: ClusterMember): ReadCluster {
  const file = join(dir, cluster.vantage, VALUES_FILE)
  const secret = readSecretManifest(join(dir, cluster.vantage, SECRET_FILE))
  const text = readTextFile(file)
  const values = readValues(file, text)
  return { ...cluster, secret, text, values, store: findStoreAddress(cluster, values) }
}

/** Throws a CommandFailure if a cluster has the files of another, or the address of its store. */
function refuseCopies(clusters: readonly ReadCluster[]): void {
  for (const { vantage: site, secret, values } of clusters) {
    const twin = clusters.find((other) => other.vantage !== site && other.secret.token.equals(secret.token))
    if (twin !== undefined)
      throw new CommandFailure(
        `${site} and ${twin.vantage} have the same keys in their ${SECRET_FILE}: restore the one that was replaced; nothing has changed`,
      )
    if (values.controller.site !== site)
      throw new CommandFailure(
        `${site}/${VALUES_FILE} has controller.site ${JSON.stringify(values.controller.site.slice(0, 63))}: expected ${site}; nothing has changed`,
      )
  }
  const stores = clusters.filter(({ hasStore }) => hasStore)
  for (const [address, [first, second]] of Map.groupBy(stores, ({ store }) => store.address))
    if (second !== undefined)
      throw new CommandFailure(
        `the stores of ${first!.vantage} and ${second.vantage} both have the address ${address}: correct store_address in ${CLUSTERS_FILE}, or store.service.loadBalancerIP in ${VALUES_FILE}; nothing has changed`,
      )
}

/** How the others know a member. */
interface Login {
  readonly member: FleetMember
  readonly publicKey: KeyObject
  /** Its line in redis.conf. */
  readonly user: string
}

function loginOfCluster(cluster: ReadCluster): Login {
  const { vantage, secret } = cluster
  return {
    member: replicasOf(cluster),
    publicKey: publicKeyOf(`fleet.key in ${vantage}/${SECRET_FILE}`, secret['fleet.key']),
    user: formatUser({ kind: 'server', vantage, name: vantage }, hashPassword(String(secret['redis.password']).trim())),
  }
}

function loginOfAgent(dir: string, vantage: string): Login {
  const member = agentAt(vantage)
  const [key, password] = ['fleet.key', 'redis.password'].map((name) => join(dir, machineOf(member), 'windrose', name))
  return {
    member,
    publicKey: publicKeyOf(key!, readTextFile(key!)),
    user: formatUser(member, hashPassword(readTextFile(password!).trim())),
  }
}

function publicKeyOf(name: string, pem: string | Buffer): KeyObject {
  try {
    return createPublicKey(pem)
  } catch {
    throw new CommandFailure(`${name} is not a private key. Restore it; nothing has changed`)
  }
}

/** Each controller may only list endpoints at its own site, and in its networks if it has any. */
function formatTokens(dir: string, clusters: readonly ReadCluster[]): string {
  const file = join(dir, SHARED_FOLDER, TOKENS_FILE)
  if (!existsSync(file)) throw missing(file)
  const controllers = clusters.map(
    ({ vantage, secret, values: { controller } }): KeptToken => ({
      name: `controller-${vantage}`,
      role: 'register',
      sites: [vantage],
      ...(controller.networks.length > 0 && { networks: controller.networks }),
      sha256: hashToken(String(secret.token).trim()),
    }),
  )
  return formatTokenList({ tokens: [...readTokenList(file).tokens, ...controllers], revoked: [] })
}

function missing(file: string): CommandFailure {
  return new CommandFailure(`${file} is missing or empty. Restore it; nothing has changed`)
}

function storeUrlOf(cluster: ReadCluster): string {
  return `rediss://${withPort(cluster.store.address, STORE_PORT)}`
}

/** Keeps the certificate in `before` if it has these names, and is from one of the `issuers`. */
async function certificateFiles(
  authority: PrivateAuthority,
  issuers: readonly X509Certificate[],
  before: SecretFiles,
  stem: string,
  names: readonly string[],
): Promise<SecretFiles> {
  const cert = `${stem}.crt`
  const key = `${stem}.key`
  if (before[cert] && before[key] && fits(before[cert], issuers, names))
    return { [cert]: before[cert], [key]: before[key] }
  const issued = await authority.issue(
    names.filter((name) => !isIP(name)),
    names.filter(isIP),
  )
  return asOctets({ [cert]: issued.cert, [key]: issued.key })
}

function fits(pem: Buffer, issuers: readonly X509Certificate[], names: readonly string[]): boolean {
  try {
    const certificate = new X509Certificate(pem)
    const hasNames = names.every((name) => (isIP(name) ? certificate.checkIP(name) : certificate.checkHost(name)))
    return hasNames && issuers.some(({ publicKey }) => certificate.verify(publicKey))
  } catch {
    return false
  }
}

/** An agent keeps the options that were added to its file. */
function agentFiles(
  dir: string,
  vantage: string,
  stores: readonly string[],
  common: Readonly<Record<'ca.crt' | 'fleet.yaml', string>>,
): NewFile[] {
  const folder = machineOf(agentAt(vantage))
  const file = join(dir, folder, AGENT_FILE)
  const { options, variables } = readAgentFile(existsSync(file) ? readTextFile(file) : '')
  const others = withoutOption(options || agentOptions(vantage, [], INSTALLED), 'store')
  const text = formatAgentFile([others, ...stores.map((url) => `--store ${url}`)].join(' '), variables)
  return [
    { path: `${folder}/${AGENT_FILE}`, text },
    { path: `${folder}/${CA_FILE}`, text: common['ca.crt'] },
    { path: `${folder}/${KEY_FILE}`, text: common['fleet.yaml'] },
  ]
}

/** In a cluster's folder: what its values have got from gslb/ and shared/. */
const RECORD_FILE = 'sync.json'
const RECORD = z.object({ files: z.string().optional(), receivers: z.array(z.string()).default([]) })

/** Throws a CommandFailure if somebody has edited the copies in the values. */
function readRecord(
  dir: string,
  { vantage, values: { zones } }: ReadCluster,
  settings: ChartValues['zones'],
): { readonly receivers: readonly string[] } {
  const record = parseRecord(join(dir, vantage, RECORD_FILE))
  const digest = digestOfFiles(zones)
  if (Object.keys(zones).length > 0 && digest !== record.files && digest !== digestOfFiles(settings)) {
    throw new CommandFailure(
      `"zones" in ${join(dir, vantage, VALUES_FILE)} was edited, and would be replaced: make that change in ${FLEET_FOLDER}/, and delete "zones" from the values; nothing has changed`,
    )
  }
  return record
}

function parseRecord(file: string): z.infer<typeof RECORD> {
  try {
    return RECORD.parse(JSON.parse(existsSync(file) ? readTextFile(file) : '{}'))
  } catch (error) {
    const reason = error instanceof z.ZodError ? 'unknown format' : describeFileError(error)
    throw new CommandFailure(
      `cannot read ${file} (${reason}): restore it, or delete it and then check the receivers in ${VALUES_FILE}; nothing has changed`,
    )
  }
}

function digestOfFiles(files: ChartValues['zones']): string {
  return digestOf(JSON.stringify(Object.entries(files).sort()))
}

function digestOf(text: string): string {
  return hashOctets(Buffer.from(text)).slice(0, 32)
}

function asOctets(texts: Readonly<Record<string, string>>): SecretFiles {
  return Object.fromEntries(Object.entries(texts).map(([name, text]) => [name, Buffer.from(text)]))
}
